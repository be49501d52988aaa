using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Sponsors;

/// <summary>The words that tell readers who has paid for an article.</summary>
internal static class SponsorLabel
{
    /// <summary>The label; null for editorial content.</summary>
    public static string? Find(Article article, UiStrings strings) =>
        article.SponsoredBy is { } name ? strings.SponsoredBy.Replace("{name}", name, StringComparison.Ordinal) : null;

    /// <summary>The headline with the label before it, for places that may show nothing else.</summary>
    public static string LabelHeadline(this Article article, UiStrings strings) =>
        Find(article, strings) is { } label ? $"{label}: {article.Headline}" : article.Headline;

    /// <summary>The same in the article's own language.</summary>
    public static string LabelHeadline(this Article article, SiteOptions site) =>
        article.SponsoredBy is null
            ? article.Headline
            : article.LabelHeadline(FeedBodyWriter.FindStrings(site, article));
}
