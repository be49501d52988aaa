namespace Broadsheet.Clients.Audience;

/// <summary>A value of a status column.</summary>
/// <param name="Key">Names it in <see cref="ListMapping.Values"/>.</param>
/// <param name="Text">Its first spelling in the file.</param>
/// <param name="Rows">The number of rows that have it.</param>
/// <param name="Status">Its meaning.</param>
public sealed record ListValue(string Key, string Text, int Rows, RowStatus Status);
