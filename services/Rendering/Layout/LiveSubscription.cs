using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;

namespace Broadsheet.Rendering.Layout;

/// <summary>The live updates that an open page subscribes to.</summary>
/// <param name="Topics">Tags, separated by commas.</param>
/// <param name="Version">The article's version; 0 on lists.</param>
/// <param name="Updated">The article's update time in milliseconds since 1970; null on lists.</param>
internal sealed record LiveSubscription(string Topics, int Version, long? Updated = null)
{
    /// <summary>Subscribes to changes of an article, and to urgent news of its edition.</summary>
    public static LiveSubscription Create(Article article) =>
        new(
            $"{PageTags.ForArticle(article)},{PageTags.ForUrgent(SectionAddresses.EditionOf(article))}",
            article.Version,
            article.Updated.ToUnixTimeMilliseconds()
        );

    /// <summary>Subscribes to new articles of a list, and to urgent news of its edition.</summary>
    public static LiveSubscription Create(string tag, Edition edition) =>
        new($"{tag},{PageTags.ForUrgent(edition.Segment)}", 0);
}
