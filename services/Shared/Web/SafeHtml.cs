using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Unicode;

namespace Broadsheet.Web;

/// <summary>
/// Encoded HTML. It is written as an interpolated string, <c>SafeHtml.Format($"&lt;p&gt;{text}&lt;/p&gt;")</c>:
/// literals are markup, interpolated values are encoded unless they are <see cref="SafeHtml"/>. So no text can become
/// markup, in an element or in a quoted attribute.
/// </summary>
public readonly struct SafeHtml
{
    // Letters of every script stay as they are; characters with a meaning in HTML are encoded.
    private static readonly HtmlEncoder Encoder = HtmlEncoder.Create(UnicodeRanges.All);

    private readonly string? markup;

    private SafeHtml(string markup) => this.markup = markup;

    /// <summary>Empty markup.</summary>
    public static SafeHtml None => default;

    /// <summary>Whether there is no markup.</summary>
    public bool IsEmpty => string.IsNullOrEmpty(markup);

    /// <summary>Markup from an interpolated string; its values are encoded.</summary>
    public static SafeHtml Format(InterpolationHandler template) => new(template.ToMarkup());

    /// <summary>Markup in UTF-8, from an interpolated string.</summary>
    public static byte[] FormatUtf8(InterpolationHandler template) => template.ToUtf8();

    /// <summary>
    /// Marks a text as markup without encoding it. The text must be sanitised by Ingestion or produced by our own code.
    /// </summary>
    public static SafeHtml FromTrusted(string markup) => new(markup);

    /// <summary>The markup if the condition holds, else nothing.</summary>
    public static SafeHtml If(bool condition, Func<SafeHtml> markup) => condition ? markup() : None;

    /// <summary>Concatenates markup.</summary>
    public static SafeHtml Join(IEnumerable<SafeHtml> parts, string separator = "") =>
        new(string.Join(separator, parts));

    /// <summary>An attribute with a leading space; empty if the value is null.</summary>
    public static SafeHtml Attribute(string name, object? value) =>
        value is null ? None : Format($" {FromTrusted(name)}=\"{value.ToString()}\"");

    public override string ToString() => markup ?? "";

    /// <summary>Collects the parts of an interpolated string in a pooled buffer.</summary>
    [InterpolatedStringHandler]
    public ref struct InterpolationHandler(int literalLength, int formattedCount)
    {
        private DefaultInterpolatedStringHandler markup = new(
            literalLength,
            formattedCount,
            CultureInfo.InvariantCulture
        );

        public void AppendLiteral(string literal) => markup.AppendLiteral(literal);

        public void AppendFormatted(SafeHtml html) => markup.AppendLiteral(html.ToString());

        public void AppendFormatted(IEnumerable<SafeHtml> parts)
        {
            foreach (var part in parts)
                AppendFormatted(part);
        }

        public void AppendFormatted(string? text)
        {
            if (text is not null)
                markup.AppendLiteral(Encoder.Encode(text));
        }

        // Without this overload a character would be formatted as a number.
        public void AppendFormatted(char character) => AppendFormatted(character.ToString());

        public void AppendFormatted(long number) => markup.AppendFormatted(number);

        internal string ToMarkup() => markup.ToStringAndClear();

        internal byte[] ToUtf8()
        {
            var bytes = new byte[Encoding.UTF8.GetByteCount(markup.Text)];
            Encoding.UTF8.GetBytes(markup.Text, bytes);
            markup.Clear();
            return bytes;
        }
    }
}
