using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Pictures;
using Broadsheet.Storage.Articles;
using MassTransit;

namespace Broadsheet.Storage.Media;

/// <summary>Purges a withdrawn article's picture when it leaves the last public page that showed it.</summary>
internal sealed class PagePictureListener(PictureRules rules, IArticleStore articles, IBus bus, TimeProvider time)
    : ISiteRecordListener
{
    // A changed record does not say which pictures it had before.
    private readonly ConcurrentDictionary<string, bool> shown = new();

    public async Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        if (!changed.Any(record => record.Kind is SiteRecordKinds.Page or SiteRecordKinds.Sponsor))
            return;
        var current = rules.ListOnPublicPages().ToList();
        current.ForEach(id => shown.TryAdd(id, true));
        var gone = shown.Keys.Except(current).ToList();
        await PicturePurge.PurgeAsync(articles.MediumUses, bus, gone, time.Now(), cancellation);
        gone.ForEach(id => shown.TryRemove(id, out _));
    }
}
