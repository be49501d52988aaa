using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Web;

/// <summary>
/// Declares a list that takes <c>limit</c> and <c>after</c>, and names its next page in a <c>Link</c> header (RFC
/// 8288). It is a <see cref="StorePaging"/> or a <see cref="HostPaging"/>.
/// </summary>
public abstract record Paging
{
    private protected Paging() { }

    /// <summary>The rejection of a value of <c>after</c> that no page has given.</summary>
    public static Problem BadCursor { get; } =
        new Problem("after: give the value of next from the page before, or follow its Link header.")
        {
            Code = "badCursor",
            Field = "after",
        };

    /// <summary>Checks the parameters, and gives the handler its <see cref="PageQuery"/>.</summary>
    internal abstract Problem? Begin(HttpContext context);

    internal abstract bool NeedsResponse(HttpContext context);

    /// <summary>Links to the next page, and returns the body to send.</summary>
    internal abstract Result<byte[]> Finish(HttpContext context, JsonNode json, byte[] body);

    /// <summary>The value of <c>limit</c>; null if it is absent or no positive number.</summary>
    private protected static int? ReadLimit(HttpRequest request) =>
        long.TryParse(request.Query["limit"], CultureInfo.InvariantCulture, out var limit) && limit > 0
            ? (int)Math.Min(limit, int.MaxValue)
            : null;

    // Programs begin a list with after=0.
    private protected static string? ReadCursor(HttpRequest request) =>
        request.Query["after"].ToString() is var cursor and not ("" or "0") ? cursor : null;

    // Programs send limit=0 or limit=all to lists that had no limit, and must still get their answer.
    private protected static Problem? IgnoreUnreadableLimit(HttpContext context) =>
        context.Request.Query["limit"].ToString() is not "" && ReadLimit(context.Request) is null
            ? UnknownFields.NoteInHeader(context, ["limit"])
            : null;
}
