using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>
/// A result of a check, in English and with a code for other languages. The newsroom's text is <c>finding.CODE</c>.
/// </summary>
/// <param name="Code">Its stable name; absent for words that have no translation, such as another server's.</param>
/// <param name="Text">Its English words; empty if only its code says something.</param>
/// <param name="Arguments">The values in these words, in their order.</param>
[method: JsonConstructor]
public sealed record Finding(string? Code, string Text, IReadOnlyList<string>? Arguments)
{
    public Finding(string code, string text)
        : this(code, text, null) { }

    /// <summary>Takes each value of an interpolated string as an argument.</summary>
    public Finding(string code, FindingText text)
        : this(code, text.ToString(), text.Arguments) { }

    /// <summary>A further finding that completes this one, such as its reason.</summary>
    public Finding? Next { get; init; }

    public static Finding Quote(string text) => new(null, text, null);

    /// <summary>One after the other; null if there are none.</summary>
    public static Finding? Join(IEnumerable<Finding> findings) =>
        findings.Aggregate((Finding?)null, (all, next) => all?.Then(next) ?? next);

    public Finding Then(Finding? next) => this with { Next = Next?.Then(next) ?? next };

    public Finding Then(string? quoted) => quoted is null ? this : Then(Quote(quoted));

    /// <summary>This one and those that follow it.</summary>
    public IEnumerable<Finding> ListParts() => Next is null ? [this] : Next.ListParts().Prepend(this);

    // The arguments are a part of the text.
    public bool Equals(Finding? other) =>
        other is not null && Code == other.Code && Text == other.Text && Next == other.Next;

    public override int GetHashCode() => HashCode.Combine(Code, Text, Next);

    public override string ToString() =>
        string.Join(' ', ListParts().Select(part => part.Text).Where(text => text != ""));
}
