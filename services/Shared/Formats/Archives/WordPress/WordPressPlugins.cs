using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>
/// The knowledge of plugins and themes in <c>plugins.json</c>. The entries behind a <see cref="Regex"/> here are
/// regular expressions for a whole name. The others are exact names, of which the first that a post has counts.
/// </summary>
internal static class WordPressPlugins
{
    private static readonly JsonElement[] Plugins = Load();

    /// <summary>Shortcodes that only arrange or style their content, and hide none of it.</summary>
    public static Regex LayoutShortcodes { get; } = Join("layoutShortcodes");

    /// <summary>The same for blocks.</summary>
    public static Regex LayoutBlocks { get; } = Join("layoutBlocks");

    /// <summary>Shortcodes around source code.</summary>
    public static Regex Code { get; } = Join("code");

    /// <summary>Shortcodes of forms, which do not move.</summary>
    public static Regex Forms { get; } = Join("forms");

    /// <summary>Shortcodes around a picture, whose setting <c>name</c> is its credit.</summary>
    public static Regex Credits { get; } = Join("credits");

    /// <summary>Shortcodes that show something from another site.</summary>
    public static Regex Embeds { get; } = Join("embeds");

    /// <summary>The URLs of those that may name it by an id.</summary>
    public static IReadOnlyDictionary<string, string> Links { get; } =
        Plugins
            .Select(plugin => plugin.Get("links"))
            .Where(links => links.ValueKind == JsonValueKind.Object)
            .SelectMany(links => links.EnumerateObject())
            .ToDictionary(link => link.Name, link => link.Value.GetString()!);

    /// <summary>Shortcodes and blocks that keep text from the public.</summary>
    public static Regex Guards { get; } = Join("guards");

    /// <summary>Custom fields that do the same.</summary>
    public static Regex GuardFields { get; } = Join("guardFields");

    /// <summary>
    /// Post types of settings, which may hold secrets, and of messages and orders, which hold personal data.
    /// </summary>
    public static Regex Records { get; } = Join("records");

    /// <summary>Settings of page builders that may have several words, but none for readers.</summary>
    public static Regex TechnicalSettings { get; } = Join("technicalSettings");

    /// <summary>Settings of page builders that readers see above the content.</summary>
    public static string[] HeadingSettings { get; } = List("headingSettings");

    /// <summary>The settings that readers see as the content, or below it.</summary>
    public static string[] TextSettings { get; } = List("textSettings");

    /// <summary>The settings that name the speaker or source of the words that a shortcode encloses.</summary>
    public static string[] SpeakerSettings { get; } = List("speakerSettings");

    /// <summary>The settings with the URL and the text of a button, in one shortcode or else in all.</summary>
    public static (string? Shortcode, string Url, string Text)[] Buttons { get; } =
    [
        .. Plugins
            .SelectMany(plugin => plugin.List("buttons"))
            .Select(button => (button.Text("shortcode"), button.Text("url")!, button.Text("text")!)),
    ];

    /// <summary>Shortcodes around the Base64 of percent-encoded HTML.</summary>
    public static string[] Encoded { get; } = List("encoded");

    /// <summary>The settings that hold the figures of counters and price tables.</summary>
    public static string[] FigureSettings { get; } = List("figureSettings");

    /// <summary>Post types by which membership plugins close posts, without leaving a mark on those.</summary>
    public static string[] AccessRules { get; } = List("accessRules");

    /// <summary>Taxonomies and custom fields whose value a post shares with its translations.</summary>
    public static string[] TranslationGroups { get; } = List("translationGroups");

    public static string[] LanguageFields { get; } = List("languageFields");
    public static string[] SubtitleFields { get; } = List("subtitleFields");
    public static string[] CreditFields { get; } = List("creditFields");
    public static string[] PrimaryCategoryFields { get; } = List("primaryCategoryFields");

    /// <summary>Custom fields for search engines, like the next three.</summary>
    public static string[] TitleFields { get; } = List("titleFields");
    public static string[] DescriptionFields { get; } = List("descriptionFields");
    public static string[] CanonicalFields { get; } = List("canonicalFields");
    public static string[] NoIndexFields { get; } = List("noIndexFields");

    /// <summary>The custom fields of posts that the import reads.</summary>
    public static HashSet<string> ReadFields { get; } =
    [
        Archive.FormerUrlField,
        .. TranslationGroups,
        .. LanguageFields,
        .. SubtitleFields,
        .. PrimaryCategoryFields,
        .. TitleFields,
        .. DescriptionFields,
        .. CanonicalFields,
        .. NoIndexFields,
    ];

    private static JsonElement[] Load()
    {
        using var reader = new StreamReader(
            typeof(WordPressPlugins).Assembly.GetManifestResourceStream("wordpress/plugins.json")!
        );
        return [.. ArchiveJson.Parse(reader.ReadToEnd()).EnumerateObject().Select(plugin => plugin.Value)];
    }

    private static string[] List(string key) =>
        [.. Plugins.SelectMany(plugin => plugin.List(key)).Select(name => name.GetString()!)];

    private static Regex Join(string key) =>
        new(
            $@"\A(?:{string.Join('|', List(key))})\z",
            RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
            TimeSpan.FromMilliseconds(RegexTimeout.Milliseconds)
        );
}
