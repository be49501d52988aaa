using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Ingestion.Sources.Agencies;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>Fetches and reads the document of a source, from the first of its URLs that works.</summary>
internal sealed class FeedFetcher(Fetcher fetcher, ISourceStore sources, TimeProvider time)
{
    // A position that the agency rejects so often in a row will not become valid again.
    private const int FailuresBeforeRestart = 2;

    /// <summary>Fetches the source. Returns at once if a response is larger than a reduced limit.</summary>
    public async Task<Result<FeedReading>> FetchAsync(
        FeedSource source,
        SourceReadBudget reading,
        int maxBytes,
        CancellationToken cancellation
    )
    {
        var profile = fetcher.FeedProfile with
        {
            MaxBytes = maxBytes,
            Credentials = source.CredentialsForOrigin(),
            ValidatorsFrom = WebAddress.Resolve(source.State.ReadFrom),
        };
        var addresses = source
            .AlternateAddresses.Prepend(source.Address)
            .SelectMany(address => AgencyAddress.GetRequests(new Uri(address)));
        var next = AgencyState.FindNext(source);
        Problem? first = null;
        foreach (var address in (next is null ? addresses : addresses.Prepend(next)).Distinct())
        {
            var fetched = await GetAsync(fetcher, address, profile, source.State, cancellation);
            if (fetched.Problem is { IsTooLarge: true } large && maxBytes < fetcher.FeedProfile.MaxBytes)
                return large;
            var read =
                !fetched.Ok ? fetched.Problem
                : fetched.Value.IsUnchanged ? new FeedReading(address, fetched.Value, null)
                : await reading.ReadFeedAsync(() => FeedReading.Read(address, fetched.Value), cancellation);
            var isApPosition = address == next && source.State.Format == AgencyPage.Ap;
            if (isApPosition && read.Value is { Feed: not null })
                read = new Problem("The response is not a whole page of the AP Media API. It is requested again.");
            if (read.Ok)
            {
                if (first is not null && next is not null && source.State.Format == AgencyPage.Ap)
                    await NoteRestartAsync(source, first, cancellation);
                return read;
            }
            first ??= read.Problem;
            // Starting anew would skip the items since the position. After 429, any further request is one too many.
            if (isApPosition ? !IsExpired(first, source) : first.RemoteStatus == 429 && AgencyAddress.IsWireQ(address))
                break;
        }
        return first!;
    }

    /// <summary>Requests one URL. A token that is refused as a bearer token is offered as an API key.</summary>
    public static async Task<Result<FetchResponse>> GetAsync(
        Fetcher fetcher,
        Uri address,
        FetchProfile profile,
        SourceState state,
        CancellationToken cancellation
    )
    {
        var isAp = AgencyAddress.IsAp(address) || state.Format == AgencyPage.Ap;
        var isDpa = AgencyAddress.HasSecretPath(address) || state.Format == AgencyPage.Dpa;
        profile = profile with
        {
            Accept = isAp || isDpa ? "application/json, */*;q=0.5" : profile.Accept,
            HasSecretAddress = isDpa,
        };
        var isApiKeyFirst = AgencyAddress.IsAp(address) || isAp && state.Agency?.Next is not null;
        var withApiKey = profile with { Credentials = profile.Credentials?.AsApiKey() };
        var fetched = await SendAsync(isApiKeyFirst ? withApiKey : profile);
        if (
            fetched.Problem is { RemoteStatus: 401 or 403 }
            && profile.Credentials is { Credentials.Token.Length: > 0 }
            && await SendAsync(isApiKeyFirst ? profile : withApiKey) is { Ok: true } second
        )
            return second;
        if (isAp && fetched.Problem is { RemoteStatus: 401 } refusal)
            return refusal with { Detail = $"{address.Host} returns 401. Set your AP API key as the source's token." };
        return (isAp || isDpa) && fetched.Problem is { RemoteStatus: StatusCodes.Status204NoContent }
            ? new FetchResponse(true, [], null, null, null, address)
            : fetched;

        Task<Result<FetchResponse>> SendAsync(FetchProfile chosen) =>
            fetcher.GetAsync(address, chosen, state.ETag, state.LastModified, cancellation);
    }

    private static bool IsExpired(Problem problem, FeedSource source) =>
        problem.RemoteStatus is 410
        || problem.RemoteStatus is 400 or 404 && source.State.Failures >= FailuresBeforeRestart;

    private Task<bool> NoteRestartAsync(FeedSource source, Problem problem, CancellationToken cancellation) =>
        sources.AddNoteAsync(
            new SourceNote(
                source.Id,
                $"restart {time.Now():u}",
                SourceNoteKind.Rejected,
                $"AP rejected the link to the next page with {problem.RemoteStatus}, so the feed was started anew. "
                    + $"Items and kills since {source.State.LastSuccess:u} may be missing.",
                time.Now()
            ),
            cancellation
        );
}
