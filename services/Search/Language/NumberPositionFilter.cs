using Lucene.Net.Analysis;
using Lucene.Net.Analysis.TokenAttributes;

namespace Broadsheet.Search.Language;

/// <summary>
/// Gives a number the position of the word before it. Numbers are found like words, but tables of results or prices do
/// not make a text longer for BM25, which ignores terms at a shared position. Measured on judged collections
/// (tests/bench/README.md).
/// </summary>
internal sealed class NumberPositionFilter : TokenFilter
{
    private readonly ICharTermAttribute term;
    private readonly IPositionIncrementAttribute increment;
    private bool isFirst = true;

    public NumberPositionFilter(TokenStream words)
        : base(words)
    {
        term = AddAttribute<ICharTermAttribute>();
        increment = AddAttribute<IPositionIncrementAttribute>();
    }

    /// <inheritdoc />
    public override bool IncrementToken()
    {
        if (!m_input.IncrementToken())
            return false;
        // The first token of a text has no word before it.
        if (!isFirst && IsNumber(term.Buffer.AsSpan(0, term.Length)))
            increment.PositionIncrement = 0;
        isFirst = false;
        return true;
    }

    /// <inheritdoc />
    public override void Reset()
    {
        base.Reset();
        isFirst = true;
    }

    private static bool IsNumber(ReadOnlySpan<char> word)
    {
        foreach (var letter in word)
            if (!char.IsDigit(letter) && letter is not ('.' or ','))
                return false;
        return true;
    }
}
