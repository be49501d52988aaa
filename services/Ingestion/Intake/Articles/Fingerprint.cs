using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Articles;

/// <summary>A hash of an article's content. A poll compares it to see whether an item has changed.</summary>
internal static class Fingerprint
{
    /// <summary>
    /// SHA-256 in hex of everything except version and path. Assumed times are left out, because they differ at every
    /// poll. The source's priority is included, so that Storage learns of a new priority at the next poll.
    /// </summary>
    public static string Compute(Article article, bool assumedTimes, int priority = 0)
    {
        var content = article with { Version = 0, Path = null, Names = [] };
        if (assumedTimes)
            content = content with { FirstPublished = default, Updated = default };
        var hash = Convert.ToHexStringLower(
            SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(content, JsonDefaults.Options))
        );
        return priority == 0 ? hash : string.Create(CultureInfo.InvariantCulture, $"{hash} priority {priority}");
    }
}
