using Broadsheet.Hosting.Backup;
using Broadsheet.Site;

namespace Broadsheet.Publication.Terms;

/// <summary>Decides the places of terms, as a pure function.</summary>
internal static class TermOrder
{
    /// <summary>
    /// The records' positions that change when a term takes a place, or leaves the order with 0. The first change of a
    /// navigation that showed all sections lists those, so that none disappears.
    /// </summary>
    public static IEnumerable<(TermEntry Entry, int Position)> Place(TermSet set, TermEntry entry, int position)
    {
        var order = set.ListOrdered(entry.ParentKey)
            .Where(key => key != entry.Key)
            .Select(key => set.Find(key)!)
            .ToList();
        if (position > 0)
            order.Insert(Math.Min(position - 1, order.Count), entry);
        // Subsections after the last one with a place stay in alphabetical order.
        var count =
            entry.ParentKey.Length == 0
                ? order.Count
                : order.FindLastIndex(other => other.Term.Position > 0 || other.Key == entry.Key) + 1;
        return order
            .Take(count)
            .Select((other, index) => (Entry: other, Position: index + 1))
            .Concat(position > 0 ? [] : [(entry, 0)])
            .Where(place => place.Entry.Term.Position != place.Position);
    }
}
