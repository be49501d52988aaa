using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Site.Terms;

namespace Broadsheet.Publication.Terms;

/// <summary>Decides the records of a rename or a merge, as a pure function.</summary>
/// <param name="Writes">
/// Keys with their new records, null to delete. The new name comes before the former one leads to it, so that a crash
/// between two writes loses nothing.
/// </param>
internal sealed record TermMovePlan(IReadOnlyList<(string Key, Term? Record)> Writes)
{
    /// <summary>The plan, or a problem with the status 409 if names would lead to each other in a loop.</summary>
    /// <param name="taxonomy">The terms as they are.</param>
    /// <param name="kind">The kind of the terms.</param>
    /// <param name="from">The term that moves.</param>
    /// <param name="to">Its new names, or those of the term that takes it in.</param>
    /// <param name="isMerge">Whether <paramref name="to"/> is another term.</param>
    public static Result<TermMovePlan> Create(
        Taxonomy taxonomy,
        TermKind kind,
        Term from,
        IReadOnlyList<string> to,
        bool isMerge
    )
    {
        var (records, fromKey, toKey) = (
            taxonomy.GetRecords(kind),
            Term.GetKey(kind, from.Names),
            Term.GetKey(kind, to)
        );
        var own = records.GetValueOrDefault(fromKey) ?? new() { Names = from.Names };
        if (fromKey == toKey && !isMerge)
            return new TermMovePlan([(toKey, own with { Names = to, HasFixedSpelling = true })]);
        if (IsWithin(toKey, fromKey))
            return DescribeLoop(from.Names, to);
        List<(string Key, Term? Record)> writes = [(toKey, isMerge ? TakeIn(taxonomy, kind, from, to) : Rename())];
        var children = records.Where(record => record.Key != fromKey && IsWithin(record.Key, fromKey)).ToList();
        foreach (var (key, child) in children)
        {
            var (newKey, isLive) = (toKey + key[fromKey.Length..], child.MovedTo is null);
            if (records.ContainsKey(newKey) ? isLive && !isMerge : isLive || !isMerge)
                writes.Add((newKey, child with { Names = [.. to, .. child.Names.Skip(from.Names.Count)] }));
        }
        writes.Add(
            (
                fromKey,
                new()
                {
                    Names = from.Names,
                    MovedTo = to,
                    IsMerged = isMerge,
                }
            )
        );
        var written = writes.ConvertAll(write => write.Key);
        writes.AddRange(
            children
                .Where(child => child.Value.MovedTo is null && !written.Contains(child.Key))
                .Select(child => (child.Key, (Term?)null))
        );
        // A subsection that once left the target comes back with this move. Its former name is in use again.
        var returning = FindLoops().Where(key => IsWithin(key, toKey)).ToList();
        writes = [.. returning.Select(key => (key, (Term?)null)), .. writes.ExceptBy(returning, write => write.Key)];
        return FindLoops().Any(key => key == fromKey || !taxonomy.IsInLoop(kind, key.Split('/')))
            ? DescribeLoop(from.Names, to)
            : new TermMovePlan(writes);

        Term Rename() =>
            own with
            {
                Names = to,
                HasFixedSpelling = true,
                UrlSlug = from.UrlSlug,
                ConfiguredKey = from.IsConfigured ? own.ConfiguredKey ?? fromKey : null,
                Position = TermEntry.GetParentKey(fromKey) == TermEntry.GetParentKey(toKey) ? from.Position ?? 0 : 0,
            };

        IEnumerable<string> FindLoops()
        {
            var planned = records.ToDictionary();
            foreach (var (key, record) in writes)
                if (record is null)
                    planned.Remove(key);
                else
                    planned[key] = record;
            var after = taxonomy.With(kind, planned);
            return planned
                .Where(record => record.Value.MovedTo is not null && after.IsInLoop(kind, record.Value.Names))
                .Select(record => record.Key);
        }
    }

    /// <summary>The refusal of a move that would lead back to its start.</summary>
    public static Problem DescribeLoop(IEnumerable<string> from, IEnumerable<string> to) =>
        new Problem(
            $"“{TermSet.Describe(to)}” is “{TermSet.Describe(from)}” itself, a part of it or a former name of it, "
                + "so this would make a redirect loop. To get a former name back, rename it.",
            StatusCodes.Status409Conflict
        ).WithCode("term.loop", ("to", TermSet.Describe(to)), ("from", TermSet.Describe(from)));

    // The term that stays keeps its values, and gets those that it lacks.
    private static Term TakeIn(Taxonomy taxonomy, TermKind kind, Term from, IReadOnlyList<string> to)
    {
        var key = Term.GetKey(kind, to);
        var record = taxonomy.GetRecords(kind).GetValueOrDefault(key) is { MovedTo: null } live
            ? live
            : new() { Names = to };
        var shown = taxonomy.Find(kind, key) ?? record;
        var takesPlace = shown.Position is not > 0 && from.Names.Count == 1 && to.Count == 1;
        return record with
        {
            Names = to,
            HasFixedSpelling = true,
            Description =
                string.IsNullOrEmpty(shown.Description) && kind == TermKind.Author
                    ? from.Description
                    : record.Description,
            Role = string.IsNullOrEmpty(shown.Role) ? from.Role : record.Role,
            Website = record.Website ?? from.Website,
            Links = record.Links is [_, ..] ? record.Links : from.Links,
            Photo = shown is { Photo: null, PhotoFile: null } ? from.Photo : record.Photo,
            Position = takesPlace ? from.Position : record.Position,
        };
    }

    private static bool IsWithin(string key, string outer) => SectionLimit.Includes(outer, key);
}
