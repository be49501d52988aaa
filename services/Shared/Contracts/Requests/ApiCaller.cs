namespace Broadsheet.Contracts;

/// <summary>The client of a request, as the API sees it.</summary>
/// <param name="Id">Identifies its key without revealing the secret.</param>
/// <param name="Name">Its name in version histories.</param>
/// <param name="Scopes">
/// Its rights: some of <c>read</c>, <c>write</c>, <c>kill</c>, <c>operate</c>, <c>members</c>, <c>subscribers</c> and
/// <c>comments</c>.
/// </param>
/// <param name="Sections">Paths of the sections that it reaches; absent for all.</param>
public sealed record ApiCaller(string Id, string Name, IReadOnlyList<string> Scopes, IReadOnlyList<string>? Sections)
{
    /// <summary>Whether all that it sends is reviewed: its key has the policy <c>review-all</c>.</summary>
    public bool IsReviewed { get; init; }
}
