using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Web;

/// <summary>
/// A list whose handler reads one page from its store. The handler takes a <see cref="PageQuery"/>, and gives the
/// next cursor in the field <c>next</c> of its response.
/// </summary>
/// <param name="DefaultLimit">The entries on a page without <c>limit</c>; null for all.</param>
/// <param name="MaxLimit">The most entries on a page.</param>
/// <param name="CursorPattern">A regular expression for a whole cursor; null if the handler rejects bad ones.</param>
public sealed record StorePaging(int? DefaultLimit, int MaxLimit, string? CursorPattern = null) : Paging
{
    /// <summary>The pattern of a cursor that is a version or a count.</summary>
    public const string Number = "[0-9]{1,9}";

    /// <summary>
    /// False if the response has no cursor, so that the handler calls <see cref="PageQuery.LinkTo"/>.
    /// </summary>
    public bool HasNextField { get; init; } = true;

    /// <summary>
    /// Whether a <c>limit</c> out of range is lowered or ignored, instead of rejected. It is for lists that a release
    /// served without that parameter.
    /// </summary>
    public bool AcceptsAnyLimit { get; init; }

    /// <summary>A parameter that also selects a page, such as <c>page</c>. The link leaves it out.</summary>
    public string? Replaces { get; init; }

    internal override Problem? Begin(HttpContext context)
    {
        var limit = ReadLimit(context.Request);
        var isGiven = context.Request.Query["limit"].ToString() is not "";
        if (isGiven && !AcceptsAnyLimit && !(limit <= MaxLimit))
            return new Problem($"limit: give a number from 1 to {MaxLimit}.")
                .WithCode("range", ("minimum", 1), ("maximum", MaxLimit))
                .At("limit");

        var after = ReadCursor(context.Request);
        if (after is not null && CursorPattern is not null && !Regex.IsMatch(after, $@"\A(?:{CursorPattern})\z"))
            return BadCursor;

        var size = limit is null ? DefaultLimit ?? int.MaxValue : Math.Min(limit.Value, MaxLimit);
        context.Features.Set(new PageQuery(context, size, after, Replaces));
        return IgnoreUnreadableLimit(context);
    }

    internal override bool NeedsResponse(HttpContext context) => HasNextField;

    internal override Result<byte[]> Finish(HttpContext context, JsonNode json, byte[] body)
    {
        if (HasNextField)
            context.Features.Get<PageQuery>()!.LinkTo(json["next"]?.ToString());
        return body;
    }
}
