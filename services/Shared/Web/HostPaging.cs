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
public sealed record HostPaging(string? Field = null, string Key = "id") : Paging
{
    /// <summary>Whether a request asks for a page, and not for the list as it comes.</summary>
    public static bool IsRequested(HttpRequest request) =>
        ReadLimit(request) is not null || ReadCursor(request) is not null;

    internal override Problem? Begin(HttpContext context) =>
        ReadCursor(context.Request) is { Length: not NeighbourCursor.Length }
            ? BadCursor
            : IgnoreUnreadableLimit(context);

    internal override bool NeedsResponse(HttpContext context) => IsRequested(context.Request);

    internal override Result<byte[]> Finish(HttpContext context, JsonNode json, byte[] body)
    {
        var entries = (Field is null ? json : json[Field]!).AsArray();
        var keys = entries.Select(entry => JsonFields.Find(entry, Key)!.ToString()).ToList();
        var after = ReadCursor(context.Request);
        if ((after is null ? 0 : NeighbourCursor.FindStart(keys, after)) is not { } start)
            return NeighbourCursor.Lost;

        var page = new PageQuery(context, ReadLimit(context.Request) ?? int.MaxValue, after, null);
        var end = start + Math.Min(page.Limit, keys.Count - start);
        entries.RemoveRange(end, keys.Count - end);
        entries.RemoveRange(0, start);
        if (end < keys.Count)
        {
            var next = NeighbourCursor.Create(keys[end - 1], keys[end]);
            page.LinkTo(next);
            if (Field is not null)
                json["next"] = next;
        }
        return JsonSerializer.SerializeToUtf8Bytes(json, JsonDefaults.Options);
    }
}
