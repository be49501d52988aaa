using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>An entry of the section <c>routes</c> in <c>routes.yaml</c>.</summary>
/// <param name="Path">Its path below the home page.</param>
/// <param name="Data">What it shows, like <c>page.team</c>; null if only its template knows.</param>
public sealed record GhostRoute(string Path, string? Data) : ExtensibleRecord
{
    /// <summary>The slug of the page or post that it shows; null if it shows something else.</summary>
    internal string? FindSlug() => Data?.Split('.', 2) is ["page" or "post", var slug] ? slug : null;
}
