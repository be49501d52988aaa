using Broadsheet.Contracts;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>The fields of an import that the tests read.</summary>
internal sealed record ImportState(string State, DateTimeOffset? Ended, string? Error, ImportState.Numbers Counts)
{
    public string Id { get; init; } = "";

    internal sealed record Numbers(
        int Published,
        int Scheduled,
        int Drafts,
        int Review,
        int Pages,
        int Sections,
        int Added,
        int Updated,
        int Skipped,
        int MediaStored,
        ImportCommentCounts? Comments
    );
}
