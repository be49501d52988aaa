namespace Broadsheet.Text.Charts;

/// <summary>The reasons why a cell, a column or a whole table is not drawn.</summary>
public enum ChartDoubtKind
{
    Empty,

    /// <summary>The cell is no number in the article's language.</summary>
    Unreadable,

    /// <summary>The cell is a decimal among whole numbers, and may mean thousands.</summary>
    Ambiguous,

    /// <summary>The column has no number.</summary>
    Words,

    /// <summary>The cell or column has another sign than the first, such as percentages beside votes.</summary>
    OtherUnit,

    /// <summary>The first row is drawn, but may be headings, such as years.</summary>
    NoHeadings,
    NoNumbers,
    MergedCells,
    TooLarge,
}
