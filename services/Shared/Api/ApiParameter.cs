namespace Broadsheet.Api;

/// <summary>Describes a query parameter or header that its endpoint does not bind, for <c>openapi.json</c>.</summary>
public sealed record ApiParameter(
    string Name,
    string Description,
    bool IsInteger = false,
    bool IsRequired = false,
    bool IsHeader = false
)
{
    public static ApiParameter IfMatch { get; } =
        new("If-Match", "The ETag that was read. The response is 412 if there is a newer one.", IsHeader: true);

    public static ApiParameter IfNoneMatch { get; } =
        new("If-None-Match", "With *, the response is 412 if the article exists. Not for NDJSON.", IsHeader: true);

    public static ApiParameter[] Person { get; } =
    [
        new(OnBehalfOf.NameHeader, "The person for whom the key acts, percent-encoded.", IsHeader: true),
        new(OnBehalfOf.ScopesHeader, "Narrows the key's scopes to these, with spaces between them.", IsHeader: true),
        new(
            OnBehalfOf.SectionsHeader,
            "Narrows the key's sections to these paths, with spaces between them.",
            IsHeader: true
        ),
    ];

    public static ApiParameter Limit { get; } = new("limit", "Entries on a page, 1 to 500.", IsInteger: true);

    public static ApiParameter After { get; } = new("after", "The value of next from the page before.");

    public static ApiParameter Since { get; } = new("since", "Only changes after this time (RFC 3339).");
}
