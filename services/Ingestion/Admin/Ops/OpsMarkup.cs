using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>
/// Markup of the operators' pages, written as an interpolated string. Literal text is markup; inserted values are
/// encoded unless they are markup themselves. So text from a source can never become an element.
/// </summary>
internal readonly partial struct OpsMarkup
{
    private static readonly HtmlEncoder Encoder = HtmlEncoder.Create(UnicodeRanges.All);

    private readonly string? text;

    private OpsMarkup(string text) => this.text = text;

    /// <summary>Markup from an interpolated string, with inserted values encoded.</summary>
    public static OpsMarkup Format(Template template) => new(template.ToText());

    /// <summary>Markup from our own code, which is not encoded.</summary>
    public static OpsMarkup Trusted(string markup) => new(markup);

    /// <summary>The markup if the condition holds, else nothing.</summary>
    public static OpsMarkup If(bool condition, Func<OpsMarkup> markup) => condition ? markup() : default;

    /// <summary>A sentence, in which paths of this site in parentheses are links.</summary>
    public static OpsMarkup WithLinks(string sentence) =>
        new(SitePath().Replace(Encoder.Encode(sentence), """(<a href="${path}">${path}</a>)"""));

    public override string ToString() => text ?? "";

    [GeneratedRegex(@"\((?<path>/[a-z][^()\s""<>]{0,500})\)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex SitePath();

    /// <summary>Collects the parts of an interpolated string.</summary>
    [InterpolatedStringHandler]
    internal readonly struct Template
    {
        private readonly StringBuilder text;

        public Template(int literalLength, int formattedCount) =>
            text = new StringBuilder(literalLength + formattedCount * 32);

        public void AppendLiteral(string literal) => text.Append(literal);

        public void AppendFormatted(OpsMarkup markup) => text.Append(markup.text);

        public void AppendFormatted(IEnumerable<OpsMarkup> parts)
        {
            foreach (var part in parts)
                text.Append(part.text);
        }

        public void AppendFormatted(string? value)
        {
            if (value is not null)
                text.Append(Encoder.Encode(value));
        }

        public void AppendFormatted(long value) => text.Append(value);

        internal string ToText() => text.ToString();
    }
}
