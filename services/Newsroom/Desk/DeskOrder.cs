using System.Globalization;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Desk;

/// <summary>Sorts rows by a column. The stores sort only by time, so other orders cover the newest rows.</summary>
internal static class DeskOrder
{
    /// <summary>The column of the last change.</summary>
    public const string Changed = "changed";

    /// <summary>The most rows that are sorted.</summary>
    public const int MaxRows = 200;

    /// <summary>The columns. Their UI text has the prefix <c>desk.column.</c>.</summary>
    public static IReadOnlyList<string> Columns { get; } = ["headline", "state", "section", "author", Changed];

    public static IReadOnlyList<DeskRow> Sort(IEnumerable<DeskRow> rows, string sort, UiText text)
    {
        var names = StringComparer.Create(text.Culture, CompareOptions.IgnoreCase | CompareOptions.NumericOrdering);
        var sorted = sort.TrimStart('-') switch
        {
            "headline" => rows.OrderBy(row => row.Headline, names),
            "state" => rows.OrderBy(row => text["desk.state." + row.State], names),
            "section" => rows.OrderBy(row => row.Section, names),
            "author" => rows.OrderBy(row => row.Who, names),
            _ => rows.OrderBy(row => row.Changed),
        };
        return [.. sort.StartsWith('-') ? sorted.Reverse() : sorted];
    }
}
