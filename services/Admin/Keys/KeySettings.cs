namespace Broadsheet.Admin.Keys;

/// <summary>A request to create an API key. A site can have 100 keys.</summary>
internal sealed record KeySettings
{
    /// <summary>The person or program that uses the key; at most 100 characters.</summary>
    public string? Label { get; init; }

    /// <summary>
    /// Its rights: some of <c>read</c>, <c>write</c>, <c>kill</c>, <c>operate</c>, <c>members</c>, <c>subscribers</c>
    /// and <c>comments</c>. At least one is required.
    /// </summary>
    public IReadOnlyList<string>? Scopes { get; init; }

    /// <summary>
    /// Limits it to these sections and their subsections, like <c>News / Local</c>; all if left out. A limited key
    /// cannot have <c>operate</c>, <c>members</c> or <c>subscribers</c>.
    /// </summary>
    public IReadOnlyList<string>? Sections { get; init; }

    /// <summary>
    /// Review policy: <c>explicit-only</c>, <c>review-doubtful</c> or <c>review-all</c>. Without one, the key publishes
    /// the API's own JSON and saved pages at once, and its other documents wait for an editor.
    /// </summary>
    public string? Policy { get; init; }

    /// <summary>The agency whose conventions its articles follow, like <c>dpa</c>. None if left out.</summary>
    public string? Profile { get; init; }
}
