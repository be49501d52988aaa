using Broadsheet.Contracts;

namespace Broadsheet.Clients.Newsroom;

/// <summary>Calls the internal endpoints of Newsroom.</summary>
public sealed class NewsroomClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(NewsroomClient), Unavailable)
{
    private static readonly Problem Unavailable = new(
        "Newsroom is not responding.",
        StatusCodes.Status503ServiceUnavailable
    );

    /// <summary>Adds the drafts of an archive, unless they exist. Returns null, or the problem.</summary>
    public Task<Problem?> ImportDraftsAsync(IReadOnlyList<DraftImport> drafts, CancellationToken cancellation) =>
        ExecuteAsync(new(HttpMethod.Post, DraftImport.Path, drafts), cancellation);

    /// <summary>The next drafts after the one with an id, or the first; none at the end.</summary>
    public Task<Result<List<ExportedDraft>>> ExportDraftsAsync(string? after, CancellationToken cancellation) =>
        GetAsync<List<ExportedDraft>>($"{ExportedDraft.Path}?after={after}", cancellation);
}
