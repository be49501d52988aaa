using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Pictures;
using MassTransit;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Purges a picture from gateways and the CDN when its right gets an end. The renditions that they fetch next say when
/// they expire, so the end itself needs no event.
/// </summary>
internal sealed class PictureRightsListener(IBus bus, TimeProvider time) : ISiteRecordListener
{
    // Every start brings all records again. The older ones were purged long ago.
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(1);

    public async Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        var now = time.Now();
        List<string> tags =
        [
            .. changed
                .Where(record => record.Kind == SiteRecordKinds.Picture && now - record.ChangedAt < MaxAge)
                .Where(record => record.Read<PictureRule>()?.RightsEnd is not null)
                .Select(record => PictureTag.FromId(record.Key)),
        ];
        if (tags.Count > 0)
            await bus.PublishCancellableAsync(
                new PagesChanged
                {
                    Tags = tags,
                    Gone = tags,
                    ChangedAt = now,
                },
                cancellation
            );
    }
}
