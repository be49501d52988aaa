using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>The fields that plugins give a post for search engines.</summary>
internal static partial class WordPressSeo
{
    /// <summary>The post with its title, description, canonical URL and <c>noindex</c>.</summary>
    public static ArticleDraft AddTo(ArticleDraft draft, WxrItem item, PostReport report)
    {
        var canonical = WebAddress.Resolve(item.FindValue(WordPressPlugins.CanonicalFields), draft.BodyBase);
        var isOwn =
            canonical is not null
            && draft.BodyBase is { } link
            && ArchiveUrl.ToKey(canonical) == ArchiveUrl.ToKey(link);
        return draft with
        {
            MetaTitle = Fill(WordPressPlugins.TitleFields) is var title && title != draft.Headline ? title : null,
            MetaDescription = Fill(WordPressPlugins.DescriptionFields),
            CanonicalUrl = isOwn ? null : canonical?.AbsoluteUri,
            // Yoast writes 2 for "index", and Rank Math a list.
            NoIndex = WordPressPlugins
                .NoIndexFields.SelectMany(item.ListValues)
                .Any(value => value is "1" or "yes" or "on" || value.Contains("\"noindex\"", StringComparison.Ordinal))
                ? true
                : null,
        };

        string? Fill(string[] fields)
        {
            if (TitleText.Read(item.FindValue(fields)) is not { } template)
                return null;
            var isKnown = true;
            var text = Variable()
                .Replace(SiteSuffix().Replace(template, ""), variable =>
                {
                    var name = variable.Groups["name"].Value;
                    isKnown &=
                        name
                            is "title"
                                or "post_title"
                                or "sep"
                                or "separator_sa"
                                or "page"
                                or "sitename"
                                or "sitetitle"
                                or "site_title";
                    return name switch
                    {
                        "title" or "post_title" => draft.Headline ?? "",
                        "sep" or "separator_sa" => "–",
                        "page" => "",
                        _ => draft.SourceName ?? "",
                    };
                });
            if (!isKnown)
                report.Mention(
                    "search template",
                    new Finding(
                        "import.seoTemplate",
                        "A text for search engines is a plugin's template, so the headline or the standfirst is used."
                    )
                );
            return isKnown ? PlainText.ToLine(text) : null;
        }
    }

    // The site adds its own name to every title.
    [GeneratedRegex(
        @"(?:%%?sep%%?|#separator_sa|[|–-])\s?(?:%%?site(?:name|title)%%?|#site_title)\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex SiteSuffix();

    [GeneratedRegex(
        @"%%?(?<name>[a-z][a-z_]{2,40})%%?|#(?<name>(?:post|site|separator|taxonomy|author|current)_[a-z_]{2,30})",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Variable();
}
