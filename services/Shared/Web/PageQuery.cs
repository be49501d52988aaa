using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;

namespace Broadsheet.Web;

/// <summary>The page of a list that a request asks for. A handler with <see cref="StorePaging"/> takes it.</summary>
public sealed class PageQuery
{
    private readonly HttpContext context;
    private readonly string? replaced;

    internal PageQuery(HttpContext context, int limit, string? after, string? replaced)
    {
        this.context = context;
        this.replaced = replaced;
        Limit = limit;
        After = after;
    }

    /// <summary>The most entries to return.</summary>
    public int Limit { get; }

    /// <summary>The cursor; null for the first page.</summary>
    public string? After { get; }

    /// <summary>The cursor of a list with the pattern <see cref="StorePaging.Number"/>.</summary>
    public int? AfterNumber => After is null ? null : int.Parse(After, CultureInfo.InvariantCulture);

    /// <summary>Binds a handler's parameter.</summary>
    public static ValueTask<PageQuery?> BindAsync(HttpContext context) => new(context.Features.Get<PageQuery>());

    /// <summary>Sets the <c>Link</c> header to this request with another cursor. Null marks the last page.</summary>
    public void LinkTo(string? cursor)
    {
        if (cursor is null)
            return;
        var kept = context.Request.Query.Where(parameter => !IsPosition(parameter.Key));
        var query = new QueryBuilder(kept) { { "after", cursor } };
        context.Response.Headers.Link = $"<{context.Request.Path.Add(query.ToQueryString())}>; rel=\"next\"";
    }

    private bool IsPosition(string name) =>
        name.Equals("after", StringComparison.OrdinalIgnoreCase)
        || name.Equals(replaced, StringComparison.OrdinalIgnoreCase);
}
