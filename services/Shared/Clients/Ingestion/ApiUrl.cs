using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace Broadsheet.Clients.Ingestion;

/// <summary>
/// An interpolated string whose values are percent-encoded, so that an id or a search from a form cannot change the
/// URL's path or add a parameter. <c>{value:name}</c> adds the query parameter <c>name</c>, unless the value is null.
/// </summary>
[InterpolatedStringHandler]
internal readonly struct ApiUrl(int literalLength, int formattedCount)
{
    private readonly StringBuilder url = new(literalLength + (formattedCount * 16));

    public void AppendLiteral(string text) => url.Append(text);

    public void AppendFormatted(object? value) => url.Append(Uri.EscapeDataString(Format(value)));

    public void AppendFormatted(object? value, string format)
    {
        if (value is not null)
            url.Append(url.ToString().Contains('?') ? '&' : '?').Append(format).Append('=');
        AppendFormatted(value);
    }

    public override string ToString() => url.ToString();

    private static string Format(object? value) =>
        value is DateTimeOffset time
            ? time.UtcDateTime.ToString("O")
            : Convert.ToString(value, CultureInfo.InvariantCulture) ?? "";
}
