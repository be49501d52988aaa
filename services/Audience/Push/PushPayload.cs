using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Site.Addresses;

namespace Broadsheet.Audience.Push;

/// <summary>The JSON of a declarative Web Push message, with the mirrors for the service worker.</summary>
internal static class PushPayload
{
    // RFC 8291, section 4.
    private const int MaxBytes = 3_993;

    /// <summary>Leaves out the last mirrors if they do not fit, because a push service would reject it all.</summary>
    public static string Write(object notification, MirrorList? mirrors)
    {
        var json = JsonSerializer.Serialize(
            new
            {
                web_push = 8030,
                notification,
                mirrors,
            },
            JsonDefaults.Options
        );
        if (mirrors is null || Encoding.UTF8.GetByteCount(json) <= MaxBytes)
            return json;
        // An empty list would delete the one that the browser has.
        var fewer = mirrors.Origins.Count > 1 ? mirrors with { Origins = [.. mirrors.Origins.SkipLast(1)] } : null;
        return Write(notification, fewer);
    }
}
