namespace Broadsheet.Text.Charts;

/// <summary>The way in which a table is drawn. Its name in lower case is the value of <c>data-chart</c>.</summary>
public enum ChartKind
{
    Bars,
    Stacked,
    Lines,
}
