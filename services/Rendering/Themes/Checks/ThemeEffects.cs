using Broadsheet.Contracts;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>The effects that a theme's faults have on a site, in an owner's words.</summary>
internal static class ThemeEffects
{
    public static readonly Finding Unsafe = new Finding(
        "theme.unsafe",
        "It lets text from articles become markup, or lacks a file that it names."
    );
    public static readonly Finding Broken = new Finding(
        "theme.broken",
        "One of its templates has an error, so some pages cannot be shown with it."
    );
    public static readonly Finding Misleading = new Finding(
        "theme.misleading",
        "Its pages lack something that readers must get, such as corrections or the label of sponsored articles."
    );
    public static readonly Finding Incomplete = new Finding(
        "theme.incomplete",
        "Some pages leave out a part, such as the text of a message or a form."
    );
    public static readonly Finding Unused = new Finding("theme.unused", "Some of its files are not used.");
    public static readonly Finding Blocked = new Finding(
        "theme.blocked",
        "Some of its scripts, fonts or pictures may not load here."
    );
    public static readonly Finding Dark = new Finding(
        "theme.dark",
        "It may be unreadable in dark mode. Look at the dark preview."
    );
    public static readonly Finding NoMenu = new Finding("theme.noMenu", "It does not show your menu links.");
    public static readonly Finding NoSignup = new Finding("theme.noSignup", "No page offers your newsletters.");
    public static readonly Finding Fronts = new Finding(
        "theme.fronts",
        "It does not show all that editors put on a front."
    );
    public static readonly Finding NoBreaking = new Finding("theme.noBreaking", "Readers see no breaking news.");
    public static readonly Finding NoAccount = new Finding("theme.noAccount", "Members cannot find their account.");
    public static readonly Finding NoLegal = new Finding(
        "theme.noLegal",
        "Readers find no imprint or other legal page."
    );
    public static readonly Finding Inaccessible = new Finding(
        "theme.inaccessible",
        "Its pages are harder to use with a screen reader."
    );
    public static readonly Finding Media = new Finding("theme.media", "Pictures and players in articles may not work.");
    public static readonly Finding Untried = new Finding(
        "theme.untried",
        "Not all of its settings were tried. Look at the preview after each change."
    );
}
