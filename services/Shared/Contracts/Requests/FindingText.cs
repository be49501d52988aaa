using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace Broadsheet.Contracts;

/// <summary>Builds the English words of a <see cref="Finding"/>, and keeps their values for a translation.</summary>
[InterpolatedStringHandler]
public sealed class FindingText(int literalLength, int formattedCount)
{
    private readonly StringBuilder text = new(literalLength);
    private readonly List<string> arguments = new(formattedCount);

    internal IReadOnlyList<string> Arguments => arguments;

    public void AppendLiteral(string literal) => text.Append(literal);

    public void AppendFormatted<T>(T value, string? format = null)
    {
        var written = (value as IFormattable)?.ToString(format, CultureInfo.InvariantCulture) ?? $"{value}";
        text.Append(written);
        // Other languages read the comma of 1,500 as a decimal point.
        arguments.Add(format == "N0" ? written.Replace(",", "", StringComparison.Ordinal) : written);
    }

    public override string ToString() => text.ToString();
}
