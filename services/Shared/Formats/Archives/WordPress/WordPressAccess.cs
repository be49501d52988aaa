using System.Buffers;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>
/// Decides whether something in a post may have kept text from the public. Plugins are countless, so whatever encloses
/// text is doubted unless it is known as layout. Words in names only add doubts.
/// </summary>
internal sealed partial class WordPressAccess(IEnumerable<string> harmlessNames)
{
    private readonly HashSet<string> harmless = new(
        harmlessNames.Select(name => name.Trim().Trim('[', ']', '“', '”', '"')),
        StringComparer.OrdinalIgnoreCase
    );

    // Searching for these is many times faster than for the marks that contain them.
    private static readonly SearchValues<string> MarkWords = SearchValues.Create(
        ["paywall", "-only", "_only", "paid-", "paid_", "premium", "restricted"],
        StringComparison.OrdinalIgnoreCase
    );

    /// <summary>The same rules, with more names that are harmless.</summary>
    public WordPressAccess Allow(IEnumerable<string> names) => new(harmless.Concat(names));

    public bool IsHarmless(string name) => harmless.Contains(name);

    /// <summary>Whether the name of a shortcode, block or taxonomy speaks of access.</summary>
    public static bool SuggestsGuard(string name) =>
        ToWords(name) is var words && (AccessWord().IsMatch(words) || HidingWord().IsMatch(words));

    /// <summary>Whether a setting of a shortcode or block may hide it from some readers.</summary>
    public bool IsHidingSetting(string name, string value) =>
        !IsHarmless(name)
        && (
            name is "disabled" or "disable_element" or "hideBlock" ? !IsOff(value)
            : name == "disabled_on" ? value == "on|on|on"
            : IsClosed(name, value) || (ConditionWord().IsMatch(ToWords(name)) && !IsOff(value))
        );

    /// <summary>Judges a shortcode or block. True if it holds the post back.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="label">Its name for editors, such as <c>shortcode [box]</c>.</param>
    /// <param name="isUnknownWrapper">Whether it encloses content and is not known as layout.</param>
    /// <param name="setting">The name of a setting that may hide it.</param>
    /// <param name="report">Receives the verdict.</param>
    /// <param name="sample">The HTML that it encloses.</param>
    public bool Judge(
        string name,
        string label,
        bool isUnknownWrapper,
        string? setting,
        PostReport report,
        string? sample = null
    )
    {
        if (WordPressPlugins.Guards.IsMatch(name))
            WordPressPaywall.AddGuard(
                report,
                name,
                new Finding("import.guard", $"The {label} keeps text from the public.")
            );
        else if (setting is not null)
            report.Doubt(
                setting,
                sample,
                new Finding("import.hidingSetting", $"The setting “{Cut(setting)}” of the {label} may hide text.")
            );
        else if ((isUnknownWrapper || SuggestsGuard(name)) && !IsHarmless(name))
            report.Doubt(
                name,
                sample,
                new Finding("import.unknownGuard", $"The unknown {label} may keep text from the public.")
            );
        else
            return false;
        return true;
    }

    /// <summary>Judges the custom fields and terms of a post.</summary>
    public void JudgeMetadata(WxrItem post, PostReport report)
    {
        foreach (var key in post.Fields.Select(field => field.Key))
        {
            if (WordPressPlugins.GuardFields.IsMatch(key))
            {
                if (post.ListValues(key).Any(value => !IsOff(value) && !OpenValue().IsMatch(value)))
                    WordPressPaywall.AddGuard(
                        report,
                        key,
                        new Finding("import.guardField", $"The custom field “{key}” limits it to members.")
                    );
            }
            else if (!IsHarmless(key) && IsAccessName(key) && post.ListValues(key).Any(value => IsClosed(key, value)))
                report.Doubt(
                    key,
                    null,
                    new Finding("import.doubtfulField", $"The custom field “{Cut(key)}” may limit who reads it.")
                );
            else if (!IsHarmless(key) && post.ListValues(key).Any(HasClosedOption))
                report.Doubt(
                    key,
                    null,
                    new Finding(
                        "import.doubtfulOption",
                        $"An option in the custom field “{Cut(key)}” may limit who reads it."
                    )
                );
        }
        foreach (var (taxonomy, slug, _) in post.Terms)
            if (
                !IsHarmless(slug)
                && !IsHarmless(taxonomy)
                && (
                    ClosedTerm().IsMatch(slug)
                    || (taxonomy == "category" && slug is "premium" or "paid" or "members" or "subscribers")
                    || (taxonomy is not ("category" or "post_tag") && IsClosed(taxonomy, slug))
                )
            )
                report.Doubt(
                    slug,
                    null,
                    new Finding(
                        "import.doubtfulTerm",
                        $"The term “{Cut(slug)}” ({Cut(taxonomy)}) may limit who reads it."
                    )
                );
    }

    /// <summary>Judges comments and classes, by which themes and plugins also mark closed text.</summary>
    public void JudgeMarkup(string html, PostReport report)
    {
        if (!html.AsSpan().ContainsAny(MarkWords))
            return;
        foreach (Match mark in ClosingMark().Matches(html))
            if (mark.Groups["name"].Value is var name && !IsHarmless(name))
                report.Doubt(
                    name,
                    null,
                    new Finding("import.doubtfulMark", $"The mark “{name}” in its HTML may keep text from the public.")
                );
    }

    // Themes keep all options of a post in one field, as PHP serialises them.
    private static bool HasClosedOption(string value) =>
        value.StartsWith("a:", StringComparison.Ordinal)
        && !OpenValue().IsMatch(value)
        && Option().Matches(value).Any(option => IsClosed(option.Groups["name"].Value, option.Groups["value"].Value));

    private static string? Cut(string name) => PlainText.ToLine(name, 80);

    private static bool IsAccessName(string name) =>
        ToWords(name) is var words
        && (
            AccessWord().IsMatch(words)
            || OpenWord().IsMatch(words)
            || (VisibilityWord().IsMatch(words) && !PartWord().IsMatch(words))
        );

    // "is_paid: yes" and "is_free: no" say the same.
    private static bool IsClosed(string name, string value) =>
        IsAccessName(name)
        && value.Length > 0
        && (
            OpenWord().IsMatch(ToWords(name))
                ? value.ToLowerInvariant() is "0" or "no" or "false" or "off"
                : !IsOff(value) && !OpenValue().IsMatch(value)
        );

    private static bool IsOff(string value) =>
        value.ToLowerInvariant()
            is ""
                or "0"
                or "no"
                or "false"
                or "off"
                or "none"
                or "null"
                or "[]"
                or "{}"
                or "a:0:{}";

    private static string ToWords(string name) => WordBreak().Replace(name, " ").ToLowerInvariant();

    [GeneratedRegex(
        """s:\d+:"(?<name>[\w-]{1,80})";(?:s:\d+:"(?<value>[^"]{0,200})"|[bi]:(?<value>\d+))""",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Option();

    [GeneratedRegex(
        """(?:<!--\s*|\sclass=["'](?:[^"'<>]{0,300}\s)?)(?<name>paywall(?:ed)?|(?:members?|subscribers?|logged-in)"""
            + """[_-]only|(?:paid|premium|restricted)[_-]content)(?:[\s"']|-->)|(?<name>___STEADY_PAYWALL___)""",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ClosingMark();

    [GeneratedRegex(@"[\W_]+|(?<=[a-z])(?=[A-Z])", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex WordBreak();

    [GeneratedRegex(
        @"(?<!team |staff |re)member|restrict|paywall|premium|subscriber|patreon|logged|permission|password"
            + @"|\b(?:private|paid|protect(?:ed|ion)?|access(?! token)|lock content"
            + @"|roles?|locked|locker|gated?|tiers?|confidential|capability"
            + @"|subscription (?:level|plan|only|required)|requires? (?:login|subscription)|login required"
            + @"|groups read|mepr|pmpro|rcp|swpm|wpmem|wlm|mm access|plenigo|laterpay|abo(?:nn\w+)?)\b",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AccessWord();

    [GeneratedRegex(
        @"\b(?:hide|hidden|secret|lock|guests?|visitor|if|conditional|visibility|expires?|embargo)\b",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex HidingWord();

    [GeneratedRegex(@"\b(?:conditions?|conditional|display logic)\b", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ConditionWord();

    [GeneratedRegex(
        @"\b(?:(?<!geo )public|is free|free access|open access)\b",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex OpenWord();

    [GeneratedRegex(@"\b(?:visibility|audience)\b", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex VisibilityWord();

    // Themes store the visibility of the parts around a text.
    [GeneratedRegex(
        @"title|header|footer|sidebar|thumbnail|image|breadcrumb|shar|banner|\b(?:toc|ads?|author|date|bar|menu)\b"
            + "|activitypub|mobile|tablet|desktop|device",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex PartWord();

    // "field_…" is ACF's pointer to a field's definition. Ultimate Member stores its form even if it is switched off.
    [GeneratedRegex(
        @"\A(?:public|every(?:body|one)|anyone|all|free|open|default|visible|inherit|global|field_\w+)\z"
            + @"|""_um_custom_access_settings"";(?:[bi]:0|s:1:""0"")",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex OpenValue();

    [GeneratedRegex(
        @"\A(?:(?:members?|subscribers?|patrons?|supporters?)-(?:only|exclusive)|(?:paid|premium)-content|paywalled)\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ClosedTerm();
}
