using Broadsheet.Contracts;
using Broadsheet.Site.Fronts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Fronts;

/// <summary>
/// A front with its draft and all launches. They are one document with one version, so that a launch takes exactly the
/// draft that its editor has seen.
/// </summary>
internal sealed record FrontDocument(string Id) : ExtensibleRecord, IDocument
{
    public const int MaxPlanned = 20;
    public const int MaxHistory = 50;
    public const int MaxEarlierDrafts = 20;

    public static readonly DocumentSchema<FrontDocument> Schema = new("fronts")
    {
        Holds = HeldData.Article | HeldData.Picture | HeldData.Person,
        RetentionReason = "The names of those who launched a front are part of the editorial record.",
    };

    public int Version { get; init; } = 1;

    public string? ChangedBy { get; init; }

    public IReadOnlyList<FrontSlot> Draft { get; init; } = [];

    /// <summary>The drafts before the last changes, the latest last.</summary>
    public IReadOnlyList<IReadOnlyList<FrontSlot>> EarlierDrafts { get; init; } = [];

    /// <summary>The blocks of the draft.</summary>
    public IReadOnlyList<FrontBlock> Blocks { get; init; } = [];

    /// <summary>The blocks of the last <see cref="EarlierDrafts"/>. Those of earlier releases have no entry.</summary>
    public IReadOnlyList<IReadOnlyList<FrontBlock>> EarlierBlocks { get; init; } = [];

    /// <summary>Past and scheduled launches, in the order of their times.</summary>
    public IReadOnlyList<FrontLaunch> Launches { get; init; } = [];

    /// <summary>The position of <see cref="FrontFollower"/> for this front; null from earlier releases.</summary>
    public DateTimeOffset? CaughtUp { get; init; }

    public bool HasPictures() => ListSlots().Any(slot => slot.Picture is not null);

    public FrontLaunch? FindLive(DateTimeOffset now) =>
        Launches.LastOrDefault(launch => launch.At <= now && launch.UndoneAt is null);

    public IReadOnlyList<FrontLaunch> ListPlanned(DateTimeOffset now) =>
        [.. Launches.Where(launch => launch.At > now && launch.UndoneAt is null)];

    /// <summary>The slots of all drafts and launches.</summary>
    public IEnumerable<FrontSlot> ListSlots() =>
        EarlierDrafts.Append(Draft).Concat(Launches.Select(launch => launch.Slots)).SelectMany(slots => slots);

    /// <summary>The blocks of all drafts and launches.</summary>
    public IEnumerable<FrontBlock> ListBlocks() =>
        EarlierBlocks.Append(Blocks).Concat(Launches.Select(launch => launch.Blocks)).SelectMany(blocks => blocks);

    /// <summary>Whether the draft equals a launch, or with null the automatic page.</summary>
    public bool IsDraftEqual(FrontLaunch? launch) =>
        Draft.SequenceEqual(launch?.Slots ?? []) && Blocks.SequenceEqual(launch?.Blocks ?? []);

    /// <summary>The site record; null if readers get an automatic page, now and later.</summary>
    public Front? ToRecord(DateTimeOffset now)
    {
        var live = FindLive(now);
        var planned = ListPlanned(now).Select(one => new PlannedFront(one.At, one.Slots) { Blocks = one.Blocks });
        var record = new Front(live?.Slots ?? [], [.. planned]) { Blocks = live?.Blocks ?? [] };
        return record is { Slots: [], Blocks: [], Planned: [] } ? null : record;
    }

    public FrontDocument SetDraft(IReadOnlyList<FrontSlot> slots, IReadOnlyList<FrontBlock> blocks) =>
        slots.SequenceEqual(Draft) && blocks.SequenceEqual(Blocks)
            ? this
            : this with
            {
                Draft = slots,
                Blocks = blocks,
                EarlierBlocks = [.. EarlierBlocks.Append(Blocks).TakeLast(MaxEarlierDrafts)],
                EarlierDrafts = [.. EarlierDrafts.Append(Draft).TakeLast(MaxEarlierDrafts)],
            };

    public Result<FrontDocument> UndoDraft() =>
        EarlierDrafts is [.., var last]
            ? this with
            {
                Draft = last,
                Blocks = EarlierBlocks is [.., var blocks] ? blocks : [],
                EarlierBlocks = [.. EarlierBlocks.SkipLast(1)],
                EarlierDrafts = [.. EarlierDrafts.SkipLast(1)],
            }
            : new Problem("The draft has no change left to undo.", StatusCodes.Status409Conflict);

    /// <summary>Launches the draft at a time, or now if that is null.</summary>
    public Result<FrontDocument> Launch(DateTimeOffset? at, string by, DateTimeOffset now)
    {
        var planned = ListPlanned(now);
        if (at <= now)
            return new Problem("at: this time has passed. Give a later one, or leave it out to launch now.")
                .WithCode("timePassed")
                .At("at");
        if (at is not null && planned.Count >= MaxPlanned)
            return new Problem(
                $"A front has at most {MaxPlanned} scheduled launches. Cancel one first.",
                StatusCodes.Status409Conflict
            ).WithCode("front.launches");
        if (planned.Any(launch => launch.At == at))
            return new Problem(
                "at: another launch is scheduled for this time. Cancel it first.",
                StatusCodes.Status409Conflict
            ).WithCode("front.launches");
        var live = FindLive(now);
        var history = Launches.Except(planned).Where(launch => launch != live).TakeLast(MaxHistory - 1);
        return this with
        {
            Launches =
            [
                .. Launches
                    .Intersect(history.Append(live).OfType<FrontLaunch>().Concat(planned))
                    .Append(new(Version, at ?? now, by, Draft) { Blocks = Blocks })
                    .OrderBy(launch => launch.At),
            ],
        };
    }

    public Result<FrontDocument> Cancel(int number, DateTimeOffset now) =>
        ListPlanned(now).Any(launch => launch.Number == number)
            ? this with
            {
                Launches = [.. Launches.Where(launch => launch.Number != number)],
            }
            : Refuse(number, "The time of this launch has passed, so it cannot be cancelled. Undo it instead.")
                .WithCode("outdated");

    /// <summary>Gives readers the launch before the live one. The draft stays.</summary>
    public Result<FrontDocument> Undo(int number, DateTimeOffset now) =>
        FindLive(now)?.Number == number
            ? this with
            {
                Launches =
                [
                    .. Launches.Select(launch => launch.Number == number ? launch with { UndoneAt = now } : launch),
                ],
            }
            : Refuse(number, "Only the live launch can be undone, and this is not it. Read the front again.")
                .WithCode("outdated");

    /// <summary>Replaces an article's own headline in the draft, and in the live and scheduled launches.</summary>
    public Result<FrontDocument> ReplaceHeadline(FrontSlot next, string replaced, DateTimeOffset now)
    {
        var current = ListPlanned(now).Append(FindLive(now)).OfType<FrontLaunch>().ToList();
        if (!current.SelectMany(launch => launch.Slots).Concat(Draft).Any(IsMeant))
            return new Problem(
                "replaces: this front has no such headline for the article. Read the front again.",
                StatusCodes.Status409Conflict
            ).WithCode("outdated");
        return this with
        {
            Draft = Apply(Draft),
            Launches =
            [
                .. Launches.Select(launch =>
                    current.Contains(launch) ? launch with { Slots = Apply(launch.Slots) } : launch
                ),
            ],
        };

        // The new words count too, so that a request can be repeated.
        bool IsMeant(FrontSlot slot) =>
            slot.ArticleId == next.ArticleId && (slot.Headline == replaced || slot.Headline == next.Headline);

        IReadOnlyList<FrontSlot> Apply(IReadOnlyList<FrontSlot> slots) =>
            [
                .. slots.Select(slot =>
                    IsMeant(slot) ? slot with { Headline = next.Headline, HeadlineBasis = next.HeadlineBasis } : slot
                ),
            ];
    }

    /// <summary>Changes the slots of all drafts and launches; null removes one. Unchanged, it returns itself.</summary>
    public FrontDocument Rewrite(Func<FrontSlot, FrontSlot?> change)
    {
        return ListSlots().All(slot => change(slot) == slot)
            ? this
            : this with
            {
                Draft = Apply(Draft),
                EarlierDrafts = [.. EarlierDrafts.Select(Apply)],
                Launches = [.. Launches.Select(launch => launch with { Slots = Apply(launch.Slots) })],
            };

        IReadOnlyList<FrontSlot> Apply(IReadOnlyList<FrontSlot> slots) => [.. slots.Select(change).OfType<FrontSlot>()];
    }

    /// <summary>The same for blocks.</summary>
    public FrontDocument RewriteBlocks(Func<FrontBlock, FrontBlock?> change)
    {
        if (ListBlocks().All(block => change(block) == block))
            return this;
        return this with
        {
            Blocks = Apply(Blocks),
            EarlierBlocks = [.. EarlierBlocks.Select(Apply)],
            Launches = [.. Launches.Select(launch => launch with { Blocks = Apply(launch.Blocks) })],
        };

        IReadOnlyList<FrontBlock> Apply(IReadOnlyList<FrontBlock> all) => [.. all.Select(change).OfType<FrontBlock>()];
    }

    private Problem Refuse(int number, string reason) =>
        Launches.Any(launch => launch.Number == number)
            ? new(reason, StatusCodes.Status409Conflict)
            : new("This front has no launch with this number.", StatusCodes.Status404NotFound);
}
