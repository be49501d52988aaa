using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Feeds;
using Broadsheet.Ingestion.Sources.Agencies;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>The response of a source, and its content.</summary>
/// <param name="Requested">The URL that was requested.</param>
/// <param name="Fetched">The response.</param>
/// <param name="Feed">The feed; null if nothing has changed, or if it is an agency's page.</param>
/// <param name="Page">The page, if the source speaks an agency's protocol.</param>
internal sealed record FeedReading(Uri Requested, FetchResponse Fetched, ParsedFeed? Feed, AgencyPage? Page = null)
{
    private const string BrokenOff =
        "The response was truncated. Complete items were read; the next poll requests the whole feed again.";

    /// <summary>The URL that completes relative links, and so may be shown to readers.</summary>
    public Uri BaseAddress => Feed?.Format == AgencyPage.Dpa ? new Uri(Fetched.Address, "/") : Fetched.Address;

    /// <summary>Reads a response that has a body.</summary>
    public static Result<FeedReading> Read(Uri requested, FetchResponse response) =>
        AgencyPage.Read(requested, response) is { } page
            ? new FeedReading(requested, response, null, page)
            : AgencyDocument
                .ReadFeedOrAgency(response.Content, response.ContentType, response.Address)
                .Then<FeedReading>(feed => new FeedReading(
                    requested,
                    response,
                    response.IsIncomplete ? feed with { Dropped = [.. feed.Dropped, BrokenOff] } : feed
                ));
}
