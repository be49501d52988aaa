using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Stores.Documents;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Audit;

/// <summary>Shows the audit log to administrators, and to keys with the scope operate.</summary>
internal static class AuditEndpoints
{
    public static void MapAudit(this IEndpointRouteBuilder routes, IEndpointRouteBuilder pages)
    {
        pages.MapGet("/audit", (string? actor, string? action, string? before) =>
            PageResults.Render<AuditPage>(new { Filter = new AuditFilter(actor, action, before) })
        );
        routes
            .MapApiGroup("/api/audit")
            .MapGet("", ListAsync)
            .Paged(
                new StorePaging(AuditFilter.PageSize, MaxLimit: 500, "[0-9a-f]{32}")
                {
                    HasNextField = false,
                    AcceptsAnyLimit = true,
                    Replaces = "before",
                }
            )
            .WithMetadata(new SingleLookup("Give the id of a person from GET /api/people as actor."))
            .WithSummary("Read the newsroom's audit log, the newest first")
            .WithDescription(
                "It has the acts of people and of API keys. If you give several filters, an entry must match all."
            )
            .WithMetadata(
                new ApiParameter("actor", "The id of a person from `GET /api/people`, or `key:` and the id of a key."),
                new ApiParameter(
                    "action",
                    "An action such as `person.disabled`, or the part before its dot for all of that kind."
                ),
                new ApiParameter("before", "The id of an entry, for older ones only. `after` takes precedence.")
            );
    }

    private static async Task<AuditList> ListAsync(
        string? actor,
        string? action,
        string? before,
        PageQuery page,
        DocumentCollection<AuditEntry> log
    )
    {
        var (entries, next) = await new AuditFilter(actor, action, page.After ?? before).ReadAsync(log, page.Limit);
        if (next is not null)
            page.LinkTo(entries[^1].Id);
        return new(entries, next is null ? null : $"/api/audit{next}");
    }

    /// <summary>One page of the audit log.</summary>
    /// <param name="Entries">The acts, the newest first.</param>
    /// <param name="Next">
    /// The URL of the next page, without <c>limit</c>; absent on the last one. Prefer the <c>Link</c> header.
    /// </param>
    internal sealed record AuditList(IReadOnlyList<AuditEntry> Entries, string? Next);
}
