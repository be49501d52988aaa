using Broadsheet.Contracts;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// The picture cache of this process: a second <see cref="PageCache"/>, filled from Storage. It has its own memory
/// limit, so that pictures never evict pages.
/// </summary>
internal sealed class PictureCache(
    [FromKeyedServices(ContentKind.Picture)] RenderingClient storage,
    IOptions<GatewayOptions> options,
    TimeProvider time
) : PageCache(storage, options, time, ContentKind.Picture)
{
    /// <summary>
    /// Removes the pictures that an event names, and returns their tags. A picture never changes, so an event can only
    /// mean that it is gone.
    /// </summary>
    public IReadOnlyCollection<string> Evict(PagesChanged changed)
    {
        var gone = changed.Tags.Concat(changed.Gone).Where(PictureTag.Matches).ToHashSet();
        if (gone.Count > 0)
            Evict([], gone);
        return gone;
    }
}
