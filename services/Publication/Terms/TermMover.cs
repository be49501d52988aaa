using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Publication.Fronts;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Terms;

/// <summary>Stores a rename or a merge, and starts the job that moves its articles.</summary>
internal sealed class TermMover(
    SiteRecordStore store,
    DocumentCollection<TermMove> moves,
    TermMoveWorker worker,
    FrontStore fronts,
    TimeProvider time
)
{
    /// <summary>A problem if a former name cannot be used again yet, because articles are still leaving it.</summary>
    public async Task<Problem?> CheckVacatedAsync(TermSet set, string key, CancellationToken cancellation) =>
        await moves.FindAsync(TermMove.CreateId(set.Kind, key), cancellation) is { IsFinished: false } move
            ? new Problem(
                $"The articles of “{TermSet.Describe(move.From)}” are still being moved. Try again after that.",
                StatusCodes.Status409Conflict
            ).WithCode("busy")
            : null;

    /// <summary>
    /// The <see cref="Term.UrlSlug"/> for a section's new names, after storing the record that leads from there. Null
    /// if the language separates no words in the name, or if another section has or had that URL.
    /// </summary>
    public async Task<string?> ReserveSlugAsync(TermSet set, IReadOnlyList<string> names)
    {
        var slug = Slug.Create(Slug.SeparateElisions(names[^1], set.Site.Language));
        IReadOnlyList<string> spelt = [.. names.SkipLast(1), slug];
        var key = SectionLimit.ToPath(spelt);
        if (set.Kind != TermKind.Section || key == SectionLimit.ToPath(names) || set.Find(key) is not null)
            return null;
        await store.UpdateAsync<Term>(
            SiteRecordKinds.Section,
            key,
            known => known ?? new() { Names = spelt, MovedTo = names },
            CancellationToken.None
        );
        var target = (await store.FindAsync(SiteRecordKinds.Section, key, CancellationToken.None))
            ?.Read<Term>()
            ?.MovedTo;
        return target is not null && SectionLimit.ToPath(target) == SectionLimit.ToPath(names) ? slug : null;
    }

    /// <summary>Keeps the <see cref="Term.UrlSlug"/> of each subsection that a merge has brought to a parent.</summary>
    public async Task CarrySlugsAsync(TermSet before, TermEntry merged, IReadOnlyList<string> into)
    {
        var spelt = before.Entries.Where(entry => entry.Term.UrlSlug is not null && entry != merged);
        foreach (var child in spelt.Where(entry => SectionLimit.Includes(merged.Key, entry.Key)))
        {
            IReadOnlyList<string> names = [.. into, .. child.Term.Names.Skip(merged.Term.Names.Count)];
            var key = SectionLimit.ToPath(names);
            if (before.Find(key) is not null || await ReserveSlugAsync(before, names) is not { } slug)
                continue;
            await store.UpdateAsync<Term>(
                SiteRecordKinds.Section,
                key,
                known => known ?? child.Term with { Names = names, UrlSlug = slug },
                CancellationToken.None
            );
        }
    }

    /// <summary>Renames a term or merges it. It is not cancelled, because it takes several writes.</summary>
    public async Task<Problem?> MoveAsync(TermSet set, Term from, int articles, IReadOnlyList<string> to, bool isMerge)
    {
        var before = await ReadStoredAsync(set);
        if (IsMoved(before, set.Kind, from.Names) || (isMerge && IsMoved(before, set.Kind, to)))
            return new Problem(
                $"Somebody else has just renamed or merged this {set.Noun}. Read it again.",
                409
            ).WithCode("outdated");
        var plan = TermMovePlan.Create(before, set.Kind, from, to, isMerge);
        return plan.Problem ?? await ExecuteAsync(set, before, plan.Value!, from.Names, to, articles);
    }

    /// <summary>Moves the articles that have a section's name in another edition.</summary>
    public async Task<Problem?> MoveTranslationAsync(
        TermSet set,
        TermUsage from,
        IReadOnlyList<string> to,
        bool isMerge
    )
    {
        var (before, key) = (await ReadStoredAsync(set), Term.GetKey(set.Kind, to));
        // Pages show the edition's name whatever the spelling.
        if (key == from.Key)
            return null;
        List<(string, Term?)> writes =
        [
            (
                from.Key,
                new()
                {
                    Names = from.Names!,
                    MovedTo = to,
                    IsMerged = isMerge,
                }
            ),
        ];
        if (before.GetRecords(set.Kind).GetValueOrDefault(key)?.MovedTo is not null)
            writes.Insert(0, (key, null));
        return await ExecuteAsync(set, before, new(writes), from.Names!, to, from.Count);
    }

    private static bool IsMoved(Taxonomy taxonomy, TermKind kind, IReadOnlyList<string> names) =>
        Term.GetKey(kind, taxonomy.Resolve(kind, names)) != Term.GetKey(kind, names);

    private async Task<Problem?> ExecuteAsync(
        TermSet set,
        Taxonomy before,
        TermMovePlan plan,
        IReadOnlyList<string> from,
        IReadOnlyList<string> to,
        int articles
    )
    {
        var (kind, key) = (Term.GetRecordKind(set.Kind), Term.GetKey(set.Kind, from));
        // The job comes first, so that no crash leaves articles behind.
        var move = new TermMove
        {
            Id = TermMove.CreateId(set.Kind, key),
            Kind = set.Kind,
            From = from,
            To = to,
            Total = articles,
            DueAt = time.Now() + TermMoveWorker.LeaseTime,
        };
        await moves.SetAsync(move, CancellationToken.None);
        foreach (var write in plan.Writes)
            await WriteAsync(kind, write.Key, write.Record);
        // Another process may have made the opposite move at the same time.
        var isLoop = (await ReadStoredAsync(set)).IsInLoop(set.Kind, from);
        foreach (var write in isLoop ? plan.Writes.Reverse() : [])
            await WriteAsync(kind, write.Key, before.GetRecords(set.Kind).GetValueOrDefault(write.Key));
        var isRename = plan.Writes.Any(write =>
            write.Key == key && write.Record is { MovedTo: not null, IsMerged: false }
        );
        if (set.Kind == TermKind.Section && isRename && !isLoop)
            await fronts.FollowRenameAsync(from, to);
        await fronts.FollowMovesAsync();
        await moves.SetAsync(move with { DueAt = time.Now() }, CancellationToken.None);
        worker.Wake();
        return isLoop ? TermMovePlan.DescribeLoop(from, to) : null;
    }

    /// <summary>Call it before a term is written, because that may replace the redirect of a former name.</summary>
    public async Task NoteReuseAsync(string kind, string key)
    {
        var known = kind == SiteRecordKinds.Section ? await store.FindAsync(kind, key, CancellationToken.None) : null;
        if (known?.Read<Term>() is not { MovedTo: { } target } former)
            return;
        // A limit does not follow a merge, so it gets a path that no section can have.
        var reuse = new ReusedSection(key, former.IsMerged ? key + "~merged" : SectionLimit.ToPath(target), time.Now());
        await store.UpdateAsync<ReusedSection>(
            SiteRecordKinds.ReusedSection,
            $"{key}/{known.Stamp}",
            earlier => earlier ?? reuse,
            CancellationToken.None
        );
    }

    private async Task WriteAsync(string kind, string key, Term? record)
    {
        if (record?.MovedTo is null)
            await NoteReuseAsync(kind, key);
        await store.UpdateAsync<Term>(kind, key, _ => record, CancellationToken.None);
    }

    // This process's replica may lack what another has just written.
    private async Task<Taxonomy> ReadStoredAsync(TermSet set)
    {
        var records = await store.ListAsync(Term.GetRecordKind(set.Kind), "", int.MaxValue, CancellationToken.None);
        return set.Taxonomy.With(set.Kind, records.ToDictionary(record => record.Key, record => record.Read<Term>()!));
    }
}
