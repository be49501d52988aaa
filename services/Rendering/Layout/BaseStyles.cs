using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;

namespace Broadsheet.Rendering.Layout;

/// <summary>The stylesheets on which other themes than the built-in one build.</summary>
/// <param name="siteRules">The rules that depend on the site's settings, such as its colours.</param>
internal sealed partial class BaseStyles(string siteRules)
{
    // Otherwise the built-in footer makes up for the box's negative margin, and the masthead clears the logo's ground.
    private const string WithoutLayout = ".signup{margin-block-end:2rem}:where(img):not([class]){background:none}";

    // The classes of the HTML that the site writes itself, and of the skip link.
    private static readonly HashSet<string> ComponentClasses =
    [
        .. "album animation authors body breaking close corrected credit dateline embed film filters kind".Split(' '),
        .. "landscape-4-3 light live media meta mirror notes notice now number pages pause pills".Split(' '),
        .. "portrait-3-4 quoted retraction share shots skip small square tall turn unseen updated upright".Split(' '),
        "wide",
    ];

    // Themes are likely to use these names too, so their rules apply only inside the component that needs them.
    private static readonly Dictionary<string, string> Scopes = new()
    {
        ["heading"] = ".ask ",
        ["search"] = ".ask ",
        ["byline"] = ".authors ",
        ["portrait"] = ".authors ",
    };

    // The other shipped themes have their own cards and fronts.
    private static readonly string[] ClassesOfBuiltIn =
    [
        .. "beside column columns dark dated feature few front full gallery large latest lead lines minor".Split(' '),
        .. "mirrored opinion placed plain reader-links row split strip sublinks thumbs tier view".Split(' '),
    ];

    public InlineStyle All => field ??= Combine(EmbeddedAssets.ReadText("site.css"), siteRules);

    /// <summary>The part that Channel and Journal need.</summary>
    public InlineStyle Shipped => field ??= All.Without(ClassesOfBuiltIn);

    /// <summary>Without the rules for cards, grids, the masthead, the footer and the layout of articles.</summary>
    public InlineStyle Components =>
        field ??= Combine(
            InlineStyle.Create(EmbeddedAssets.ReadText("site.css")).RewriteSelectors(FitToComponents).Text,
            InlineStyle.Create(siteRules).Without("reader-links", "subscribe-button").Text + WithoutLayout
        );

    private static InlineStyle Combine(string common, string own) =>
        InlineStyle.Create(EmbeddedAssets.ReadText("hooks.css") + common + PlaceholderColours.Css + own);

    private static string? FitToComponents(string selector)
    {
        // The class wide marks both a table and the built-in grid of an article.
        if (selector == "main" || selector.StartsWith(".wide>", StringComparison.Ordinal))
            return null;
        // An article's buttons can stand in any element, and the list of corrections is made of blocks.
        if (selector == ".block")
            return ".block:has(>.notes)";
        selector = selector.Replace(".about>", ":has(>.share)>", StringComparison.Ordinal);
        var others = InlineStyle.ListClasses(IgnoredParts().Replace(selector, "")).Except(ComponentClasses).ToList();
        if (others is [])
            return selector;
        return others.TrueForAll(Scopes.ContainsKey) ? Scopes[others[0]] + selector : null;
    }

    // Exclusions, lists that match any heading, and the numbered classes of colours and ratios.
    [GeneratedRegex(@":(not\(|is\(h1,)[^()]*\)|\.(hue-|r)\d+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex IgnoredParts();
}
