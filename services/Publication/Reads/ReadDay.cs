using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Reads;

/// <summary>
/// The reads of one day. It keeps each gateway's latest report apart, so reports may come twice, late or in any order.
/// When no more can come, they are added up and the day is closed.
/// </summary>
internal sealed record ReadDay : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<ReadDay, bool> ByIsClosed = new(day => day.IsClosed);

    // Each restart of a gateway adds a share. Beyond this number, the smallest shares keep only their totals.
    private const int MaxDetailedShares = 50;

    public static readonly DocumentSchema<ReadDay> Schema = new("reads", [ByIsClosed])
    {
        Holds = HeldData.None,
        Merge = Merge,
    };

    /// <summary>The day in the publication's time zone, like <c>2026-05-03</c>.</summary>
    public required string Id { get; init; }

    public bool IsClosed { get; init; }

    public IReadOnlyList<ReadShare> Shares { get; init; } = [];

    /// <summary>The last hour in which it had reads.</summary>
    public IReadOnlyList<ReadMinute> Minutes { get; init; } = [];

    public static string GetId(DateOnly day) => day.ToString("O", CultureInfo.InvariantCulture);

    /// <summary>The reads of the articles in some shares, the most read first.</summary>
    public static IEnumerable<(string Id, long Reads)> Rank(IEnumerable<ReadShare> shares) =>
        shares
            .SelectMany(share => share.Articles)
            .AggregateBy(article => article.Key, 0L, (sum, article) => sum + article.Value)
            .Select(article => (Id: article.Key, Reads: article.Value))
            .OrderByDescending(article => article.Reads)
            .ThenBy(article => article.Id, StringComparer.Ordinal);

    /// <summary>The reads of one article, or of all.</summary>
    public long Count(string? articleId = null) =>
        Shares.Sum(share => articleId is null ? share.Total : share.Articles.GetValueOrDefault(articleId));

    /// <summary>The day with a gateway's report. It is the same instance if the report brings nothing new.</summary>
    public ReadDay Apply(ReadShare report, DateTimeOffset? countedAt = null)
    {
        if (IsClosed || Shares.Any(share => share.Gateway == report.Gateway && share.Includes(report)))
            return this;
        var shares = Shares
            .Where(share => share.Gateway != report.Gateway)
            .Append(report)
            .OrderByDescending(share => share.Total)
            .Select(
                (share, rank) =>
                    rank < MaxDetailedShares
                        ? share
                        : share with
                        {
                            Articles = [],
                            Visits = VisitCounts.Sum([share.Visits], limit: 0),
                        }
            );
        var before = Shares.FirstOrDefault(share => share.Gateway == report.Gateway);
        return this with
        {
            Shares = [.. shares],
            Minutes = countedAt is { } time ? ReadMinute.Add(Minutes, before, report, time) : Minutes,
        };
    }

    public ReadDay Close() =>
        this with
        {
            IsClosed = true,
            Minutes = [],
            Shares =
            [
                new("", Count(), Rank(Shares).Take(DailyReads.MaxArticles).ToDictionary())
                {
                    Visits = VisitCounts.Sum(Shares.Select(share => share.Visits)),
                    Sponsors = SponsorCount.Sum(Shares.SelectMany(share => share.Sponsors ?? [])),
                },
            ],
        };

    // A closed day no longer tells its gateways, so adding to it could count them twice.
    private static ReadDay Merge(ReadDay known, ReadDay restored) =>
        !known.IsClosed && !restored.IsClosed ? restored.Shares.Aggregate(known, (day, share) => day.Apply(share))
        : restored.Count() > known.Count() ? restored
        : known;
}
