using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Publication.Fronts;

/// <summary>Describes fronts for the API. Names, backfill and previews come from Rendering.</summary>
internal sealed class FrontReporter(FrontStore store, RenderingServiceClient rendering, TimeProvider time)
{
    /// <summary>The problem of an id without a page.</summary>
    public static readonly Problem NotFound = new(
        "There is no such page. GET /api/site/fronts lists the ids. A section needs a published article.",
        StatusCodes.Status404NotFound
    );

    /// <summary>All pages that can have a front, then the curated fronts whose pages are empty or gone.</summary>
    public async Task<Result<FrontList>> ListAsync(CancellationToken cancellation)
    {
        var pages = await rendering.ListFrontsAsync(cancellation);
        if (!pages.Ok)
            return pages;
        var (stored, now) = ((await store.ListAsync(cancellation)).ToDictionary(front => front.Id), time.Now());
        var others = stored
            .Values.Where(front => front.ToRecord(now) is not null)
            .Select(front => new ListedFront(front.Id, FrontId.GetPath(front.Id), FrontId.GetAddress(front.Id), null));
        return new FrontList([.. pages.Value.Fronts.UnionBy(others, page => page.Id).Select(AddState)]);

        ListedFront AddState(ListedFront page)
        {
            if (!stored.TryGetValue(page.Id, out var front))
                return page;
            var (live, planned) = (front.FindLive(now), front.ListPlanned(now));
            return page with
            {
                LaunchedAt = live is not (null or { Slots: [], Blocks: [] }) ? live.At : null,
                HasDraft = !planned.Append(live).Any(front.IsDraftEqual),
                Planned = [.. planned.Select(launch => launch.At)],
            };
        }
    }

    /// <summary>Describes a front. An untouched one needs its page; any other stays in reach without it.</summary>
    public async Task<Result<FrontReport>> DescribeAsync(FrontDocument front, CancellationToken cancellation)
    {
        var now = time.Now();
        var preview = await PreviewAsync(
                new(front.Id, front.Draft, now, NeedsPage: false) { Blocks = front.Blocks },
                cancellation
            )
            .CatchOutageAsync();
        if (!preview.Ok && front.Version == 1)
            return preview.Problem;
        var (live, planned) = (front.FindLive(now), front.ListPlanned(now));
        return new FrontReport
        {
            Id = front.Id,
            Path = FrontId.GetPath(front.Id),
            Name = preview.Value?.Name,
            Version = front.Version,
            ChangedBy = front.ChangedBy,
            Draft = front.Draft,
            IsDraftLive = front.IsDraftEqual(live),
            CanUndoDraft = front.EarlierDrafts.Count > 0,
            Live = live,
            Planned = planned,
            History = [.. front.Launches.Except(planned).Where(launch => launch != live).Reverse()],
            Places = preview.Value?.Places,
            Blocks = front.Blocks,
            ShownBlocks = preview.Value?.ShownBlocks,
            Layouts = preview.Value?.Layouts,
            HasShapes = preview.Value?.HasShapes,
        };
    }

    public async Task<Result<FrontPreview>> PreviewAsync(FrontPreviewOrder order, CancellationToken cancellation)
    {
        var preview = await rendering.PreviewFrontAsync(order, cancellation);
        return preview.Problem?.Status == StatusCodes.Status404NotFound ? NotFound : preview;
    }
}
