using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Web;

/// <summary>
/// A short list that its handler returns whole. The host cuts a page from it if the request has <c>limit</c> or
/// <c>after</c>.
/// </summary>
/// <param name="Field">The field with the entries; null if the response is an array.</param>
/// <param name="Key">The field that identifies an entry, such as <c>sponsor.id</c>.</param>
/// <remarks>
/// A cursor names the entries on both sides of the cut. So it stays valid when a client deletes those that it has read,
/// and the list keeps its own order.
/// </remarks>
public sealed record HostPaging(string? Field = null, string Key = "id") : Paging
{
    private const int KeyBytes = 6;
    private const int KeyLength = 8;

    /// <summary>Whether a request asks for a page, and not for the list as it comes.</summary>
    public static bool IsRequested(HttpRequest request) =>
        ReadLimit(request) is not null || ReadCursor(request) is not null;

    internal override Problem? Begin(HttpContext context) =>
        ReadCursor(context.Request) is { Length: not 2 * KeyLength } ? BadCursor : IgnoreUnreadableLimit(context);

    internal override bool NeedsResponse(HttpContext context) => IsRequested(context.Request);

    internal override Result<byte[]> Finish(HttpContext context, JsonNode json, byte[] body)
    {
        var entries = (Field is null ? json : json[Field]!).AsArray();
        var keys = entries.Select(HashKey).ToList();
        var after = ReadCursor(context.Request);
        if ((after is null ? 0 : FindStart(keys, after)) is not { } start)
            return BadCursor with { Detail = "after: the list has no such place. Begin again at its first page." };

        var page = new PageQuery(context, ReadLimit(context.Request) ?? int.MaxValue, after, null);
        var end = start + Math.Min(page.Limit, keys.Count - start);
        entries.RemoveRange(end, keys.Count - end);
        entries.RemoveRange(0, start);
        if (end < keys.Count)
        {
            var next = keys[end - 1] + keys[end];
            page.LinkTo(next);
            if (Field is not null)
                json["next"] = next;
        }
        return JsonSerializer.SerializeToUtf8Bytes(json, JsonDefaults.Options);
    }

    // If one of the two entries has moved, the earlier place repeats entries, where the later one would skip some.
    private static int? FindStart(List<string> keys, string cursor)
    {
        var last = keys.IndexOf(cursor[..KeyLength]);
        var next = keys.IndexOf(cursor[KeyLength..]);
        return (last, next) switch
        {
            (< 0, < 0) => null,
            (< 0, _) => next,
            (_, < 0) => last + 1,
            _ => Math.Min(last + 1, next),
        };
    }

    private string HashKey(JsonNode? entry)
    {
        var key = Encoding.UTF8.GetBytes(JsonFields.Find(entry, Key)!.ToString());
        return Base64Url.EncodeToString(SHA256.HashData(key).AsSpan(0, KeyBytes));
    }
}
