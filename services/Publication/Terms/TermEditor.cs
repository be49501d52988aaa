using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Site.Terms;
using Broadsheet.Text;

namespace Broadsheet.Publication.Terms;

/// <summary>
/// Creates, changes, merges and deletes terms. Each method takes the <see cref="SectionLimit"/> of its caller, and the
/// version that the caller has read, or 0 for any.
/// </summary>
internal sealed class TermEditor(SiteRecordStore store, TermCatalog catalog, TermMover mover) : IDisposable
{
    private static readonly TimeSpan TurnTimeout = TimeSpan.FromSeconds(20);

    // A change reads several records and writes several.
    private readonly SemaphoreSlim turn = new(1);

    public Task<Result<TermReport>> CreateAsync(TermKind kind, TermChange change, string? limit) =>
        EditAsync(kind, [ToKey(kind, change.Name)], async set =>
        {
            if (TermFields.Check(kind, change with { Name = change.Name ?? "" }, set.Site) is { } fault)
                return fault;
            var names = ChooseNames(set, null, change);
            if (!names.Ok)
                return names.Problem;
            var key = Term.GetKey(kind, names.Value);
            if ((CheckReach(set, key, change, limit) ?? await CheckFreeAsync(set, key, null)) is { } refusal)
                return refusal;
            var term = new Term { Names = names.Value, UrlSlug = await mover.ReserveSlugAsync(set, names.Value) };
            var entry = new TermEntry(key, term, []);
            var created = TermFields.Apply(term, term, change);
            await mover.NoteReuseAsync(Term.GetRecordKind(kind), key);
            var written = await store.ChangeAsync<Term>(
                Term.GetRecordKind(kind),
                key,
                known => known is { MovedTo: null } ? known : created,
                null,
                CancellationToken.None
            );
            // A navigation that nobody has chosen shows the section by itself.
            var isListed =
                kind == TermKind.Section && names.Value.Count == 1 && limit is null && set.Taxonomy.HasNavigation;
            if ((change.Position ?? (isListed ? int.MaxValue : null)) is { } position)
                await PlaceAsync(set, entry, position);
            return written.Then<string>(_ => key);
        });

    public Task<Result<TermReport>> ChangeAsync(
        TermKind kind,
        string key,
        TermChange change,
        int version,
        string? limit
    ) => EditAsync(kind, [key, ToKey(kind, change.Name)], async set =>
        {
            if (set.Find(key) is not { } entry)
                return set.Get(key).Problem!;
            if (TermFields.Check(kind, change, set.Site) is { } fault)
                return fault;
            var names = ChooseNames(set, entry, change);
            if (!names.Ok)
                return names.Problem;
            var newKey = Term.GetKey(kind, names.Value);
            var refusal = CheckReach(set, key, change, limit) ?? CheckReach(set, newKey, change, limit);
            if (newKey != key)
                refusal ??= await CheckFreeAsync(set, newKey, entry)
                    ?? CheckMove(set, entry, names.Value, isMerge: false);
            refusal ??= await WriteAsync(set, entry, record => TermFields.Apply(record, entry.Term, change), version);
            if (refusal is not null)
                return refusal;
            var term = TermFields.Apply(entry.Term, entry.Term, change);
            if (newKey != key)
                term = term with { UrlSlug = await mover.ReserveSlugAsync(set, names.Value) };
            if (!names.Value.SequenceEqual(term.Names))
                refusal = await mover.MoveAsync(set, term, entry.Articles, names.Value, isMerge: false);
            refusal ??= await MoveTranslationsAsync(set, entry, term with { Names = names.Value }, isMerge: false);
            if (refusal is not null)
                return refusal;
            if (change.Position is { } position)
            {
                var moved = newKey == key ? set : new(set.Site, kind, set.Entries.SelectMany(other => other.Usage));
                await PlaceAsync(moved, moved.Find(newKey)!, position);
            }
            return newKey;
        });

    /// <summary>Merges a term into another, and returns that one.</summary>
    public Task<Result<TermReport>> MergeAsync(TermKind kind, string key, string into, int version, string? limit) =>
        EditAsync(kind, [key, into], async set =>
        {
            if (set.Find(key) is not { } entry)
                return set.Get(key).Problem!;
            if (Term.GetKey(kind, set.Taxonomy.Resolve(kind, into.Split('/'))) == key)
                return TermMovePlan.DescribeLoop(
                    entry.Term.Names,
                    set.Taxonomy.GetRecords(kind).GetValueOrDefault(into)?.Names ?? entry.Term.Names
                );
            if (set.Find(into) is not { } target)
                return new Problem("into: " + set.Get(into).Problem!.Detail).WithCode("unknownChoice").At("into");
            var refusal = CheckReach(set, key, new(), limit)
                ?? CheckReach(set, into, new(), limit)
                ?? CheckMove(set, entry, target.Term.Names, isMerge: true)
                ?? await WriteAsync(set, entry, record => record, version)
                ?? await mover.MoveAsync(set, entry.Term, entry.Articles, target.Term.Names, isMerge: true)
                ?? await MoveTranslationsAsync(set, entry, target.Term, isMerge: true);
            if (refusal is not null)
                return refusal;
            await mover.CarrySlugsAsync(set, entry, target.Term.Names);
            return into;
        });

    /// <summary>Gives a term a photograph; an empty one removes it.</summary>
    public Task<Result<TermReport>> SetPhotoAsync(
        TermKind kind,
        string key,
        byte[] photo,
        int version,
        string? limit
    ) =>
        EditAsync(kind, [key], async set =>
            (
                set.Get(key).Problem
                ?? CheckReach(set, key, new(), limit)
                ?? await WriteAsync(set, set.Find(key)!, record => record with { Photo = photo }, version)
            )
                is { } refusal
                ? refusal
                : key
        );

    /// <summary>Deletes a term that nothing uses.</summary>
    public async Task<Problem?> DeleteAsync(TermKind kind, string key, int version, string? limit)
    {
        var set = await catalog.LoadAsync(kind, [key], CancellationToken.None);
        if (set.Find(key) is not { } entry)
            return set.Get(key).Problem;
        if (CheckReach(set, key, new(), limit) is { } beyond)
            return beyond;
        if (entry.Articles > 0)
            return Refuse("has articles. Merge it into another, or hide it").WithCode("term.hasArticles");
        if (entry.Term.IsConfigured)
            return Refuse("stands in publication.json. Hide it, or remove it there").WithCode("term.configured");
        if (set.Entries.Any(other => other.ParentKey == key))
            return Refuse("has subsections. Move or delete them first").WithCode("term.hasSubsections");
        return await WriteAsync(set, entry, _ => null, version);

        Problem Refuse(string reason) => new($"This {set.Noun} {reason}.", StatusCodes.Status409Conflict);
    }

    public void Dispose() => turn.Dispose();

    private static string ToKey(TermKind kind, string? name) =>
        Term.GetKey(kind, [PlainText.ToLine(name, TermFields.MaxName) ?? ""]);

    private static Result<IReadOnlyList<string>> ChooseNames(TermSet set, TermEntry? entry, TermChange change)
    {
        var parents = entry?.Term.Names.SkipLast(1) ?? [];
        if (change.Parent is { Length: > 0 } id && TermSet.ParseKey(set.Kind, id) is var key && key != entry?.ParentKey)
        {
            var parent = set.Get(key);
            if (!parent.Ok)
                return new Problem("parent: " + parent.Problem.Detail).WithCode("unknownChoice").At("parent");
            parents = parent.Value.Term.Names;
        }
        else if (change.Parent is "")
            parents = [];
        IReadOnlyList<string> names = [.. parents, PlainText.ToLine(change.Name) ?? entry!.Term.Name];
        return names.Count > TermFields.MaxLevels ? DescribeTooDeep()
            : names.Count > 1 && change.Colour?.Light is { Length: > 0 }
                ? new Problem("colour: a subsection has the colour of its top-level section. Leave it out.")
                    .WithCode("term.colour")
                    .At("colour")
            : Result.Success(names);
    }

    private static Problem? CheckMove(TermSet set, TermEntry entry, IReadOnlyList<string> to, bool isMerge)
    {
        var deepest = set
            .Entries.Where(other => SectionLimit.Includes(entry.Key, other.Key))
            .Max(other => other.Term.Names.Count);
        return TermMovePlan.Create(set.Taxonomy, set.Kind, entry.Term, to, isMerge).Problem
            ?? (deepest - entry.Term.Names.Count + to.Count > TermFields.MaxLevels ? DescribeTooDeep() : null);
    }

    private static Problem DescribeTooDeep() =>
        new Problem($"Sections have at most {TermFields.MaxLevels} levels. Choose a parent nearer to the top.")
            .WithCode("term.levels", ("count", TermFields.MaxLevels))
            .At("parent");

    // A topic or an author reaches into every section, and a place changes those of the siblings. A name in another
    // edition takes over the articles that have it there, published or not.
    private static Problem? CheckReach(TermSet set, string key, TermChange change, string? limit) =>
        limit is null
        || (
            set.Kind == TermKind.Section
            && !AddsEditionName(set.Find(key)?.Term, change)
            && SectionLimit.Includes(limit, change.Position is null ? key : TermEntry.GetParentKey(key))
        )
            ? null
            : new(
                $"This change reaches beyond the sections {limit.Replace(" ", ", ", StringComparison.Ordinal)}. "
                    + "Use a key without a section limit.",
                StatusCodes.Status403Forbidden
            );

    private static bool AddsEditionName(Term? term, TermChange change) =>
        change.Names?.Any(name => name.Value is { Length: > 0 } && name.Value != term?.FindEditionName(name.Key))
        == true;

    private async Task<Problem?> CheckFreeAsync(TermSet set, string key, TermEntry? renamed)
    {
        var other = set.Find(key)
            ?? set.Entries.FirstOrDefault(entry =>
                entry.Key != renamed?.Key && (entry.SpeltKey == key || entry.Usage.Any(usage => usage.Key == key))
            );
        if (other is not null)
            return new Problem(
                $"The {set.Noun} “{TermSet.Describe(other.Term.Names)}” exists already."
                    + (renamed is null ? "" : " To join the two, merge them."),
                StatusCodes.Status409Conflict
            )
                .WithCode("term.exists", ("value", TermSet.Describe(other.Term.Names)))
                .At("name");
        var isOwn = Term.GetKey(set.Kind, set.Taxonomy.Resolve(set.Kind, key.Split('/'))) == renamed?.Key;
        return isOwn ? null : await mover.CheckVacatedAsync(set, key, CancellationToken.None);
    }

    // Articles of another edition may carry the section's name in their language. They follow it too.
    private async Task<Problem?> MoveTranslationsAsync(TermSet set, TermEntry entry, Term target, bool isMerge)
    {
        foreach (var usage in entry.Usage.Where(usage => usage.Key != entry.Key).DistinctBy(usage => usage.Key))
        {
            var language = set.Site.Editions.First(edition => edition.Segment == usage.Edition).Language;
            var to = target.Names.Count == 1 && target.FindEditionName(language) is { } name ? [name] : target.Names;
            // The name may also be a section of its own in the first edition.
            if (to.SequenceEqual(usage.Names!) || set.Find(usage.Key) is not null)
                continue;
            if (await mover.MoveTranslationAsync(set, usage, to, isMerge) is { } problem)
                return problem;
        }
        return null;
    }

    private async Task PlaceAsync(TermSet set, TermEntry entry, int position)
    {
        foreach (var place in TermOrder.Place(set, entry, position).ToList())
#pragma warning disable BS0001 // Without a version, a new position is never refused.
            await WriteAsync(set, place.Entry, record => record with { Position = place.Position }, 0);
#pragma warning restore BS0001
    }

    private async Task<Problem?> WriteAsync(TermSet set, TermEntry entry, Func<Term, Term?> change, int version)
    {
        var written = await store.ChangeAsync<Term>(
            Term.GetRecordKind(set.Kind),
            entry.Key,
            known =>
                known?.MovedTo is null
                && change(known ?? new() { Names = entry.Term.Names }) is var next
                && next != known
                    ? next
                    : known,
            version == 0 ? null : version - 1,
            CancellationToken.None
        );
        return written.Problem;
    }

    // Runs an edit that returns the key of a term, and reports that term.
    private async Task<Result<TermReport>> EditAsync(
        TermKind kind,
        IReadOnlyList<string> keys,
        Func<TermSet, Task<Result<string>>> edit
    )
    {
        if (!await turn.WaitAsync(TurnTimeout))
            return new Problem("Other changes are under way. Try again in a moment.", 503).WithCode("busy");
        try
        {
            var key = await edit(await catalog.LoadAsync(kind, keys, CancellationToken.None));
            return key.Ok ? await catalog.FindAsync(kind, key.Value, CancellationToken.None) : key.Problem;
        }
        finally
        {
            turn.Release();
        }
    }
}
