namespace Broadsheet.Api;

/// <summary>
/// An endpoint's declaration, which <see cref="RightsFilter"/> enforces. The innermost one counts. An endpoint without
/// one is closed to callers with a section limit, and to keys whose work is all reviewed.
/// </summary>
public sealed record EndpointRights(
    SectionReach Reach = SectionReach.Site,
    EndpointEffect Effect = EndpointEffect.Public
)
{
    public static EndpointRights Find(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<EndpointRights>() ?? new();
}
