using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Themes;

/// <summary>
/// Keeps the names of two built-in partials that release 0.6 added without <see cref="ThemePaths.ReservedPrefix"/>.
/// A theme's file of such a name either replaces that partial, or is older and has nothing to do with it.
/// </summary>
internal static partial class PartialNames
{
    private const string FrontBlock = "front-block";
    private const string SubscribeButton = "subscribe-button";

    /// <summary>The partial to render in place of one that a theme lacks, by the name that a template uses.</summary>
    /// <param name="sources">The text of the theme's own templates, by path.</param>
    public static Dictionary<string, string> ListAliases(IReadOnlyDictionary<string, string> sources)
    {
        var text = string.Join('\n', sources.Values);
        var aliases = new Dictionary<string, string>();
        // A replacement had to print the block's content, and only a list had that field before.
        Add(FrontBlock, isReplacement: BlockContent().IsMatch(text));
        // An older theme has to render its own button, and does not know the site's link.
        Add(
            SubscribeButton,
            isReplacement: !RenderedButton().IsMatch(text) || text.Contains("site.subscribe", StringComparison.Ordinal)
        );
        return aliases;

        void Add(string name, bool isReplacement)
        {
            if (!sources.ContainsKey(ThemePaths.GetPartial(name)))
                aliases[name] = ThemePaths.ReservedPrefix + name;
            else if (isReplacement && !sources.ContainsKey(ThemePaths.GetPartial(ThemePaths.ReservedPrefix + name)))
                aliases[ThemePaths.ReservedPrefix + name] = name;
        }
    }

    [GeneratedRegex(
        @"(?<=[\w\]])(?<!\b(?:list|settings|text))\.content\b",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex BlockContent();

    [GeneratedRegex("""render\s+['"]subscribe-button['"]""", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex RenderedButton();
}
