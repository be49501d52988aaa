namespace Broadsheet.Newsroom.Access;

/// <summary>Marks endpoints with what the guard must know of them.</summary>
internal static class AccessConventions
{
    /// <summary>Names the one permission that an endpoint or a group needs. The innermost counts.</summary>
    public static T Require<T>(this T endpoints, Permissions permission)
        where T : IEndpointConventionBuilder => endpoints.WithMetadata(permission);

    /// <summary>Spares a frequent write the note that precedes every other, see <see cref="UnwatchedWrite"/>.</summary>
    public static T Unwatched<T>(this T endpoint, string reason)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(new UnwatchedWrite(reason));
}
