using System.Buffers;
using System.Text;
using Broadsheet.Site.Languages;
using Fluid;

namespace Broadsheet.Rendering.Templates;

/// <summary>Collects a template's output in pooled memory.</summary>
internal sealed class HtmlBuffer : IFluidOutput, IDisposable
{
    private char[] characters = ArrayPool<char>.Shared.Rent(4096);
    private int length;

    public ReadOnlySpan<char> Written => characters.AsSpan(0, length);

    public void Advance(int count) => length += count;

    public Memory<char> GetMemory(int sizeHint = 0)
    {
        Reserve(sizeHint);
        return characters.AsMemory(length);
    }

    public Span<char> GetSpan(int sizeHint = 0)
    {
        Reserve(sizeHint);
        return characters.AsSpan(length);
    }

    public void Write(string value) => Append(value);

    public void Write(char[] buffer, int index, int count) => Append(buffer.AsSpan(index, count));

    public ValueTask FlushAsync() => ValueTask.CompletedTask;

    public SafeHtml ToHtml() => SafeHtml.FromTrusted(new(characters.AsSpan(0, length).Trim('\n')));

    public void BindPunctuation() => Typography.BindHtml(characters.AsSpan(0, length));

    public byte[] ToUtf8() => Encoding.UTF8.GetBytes(characters, 0, length);

    public void Dispose() => ArrayPool<char>.Shared.Return(characters);

    private void Append(ReadOnlySpan<char> text)
    {
        text.CopyTo(GetSpan(text.Length));
        length += text.Length;
    }

    private void Reserve(int count)
    {
        if (length + count < characters.Length)
            return;
        var larger = ArrayPool<char>.Shared.Rent(2 * (length + count));
        characters.AsSpan(0, length).CopyTo(larger);
        ArrayPool<char>.Shared.Return(characters);
        characters = larger;
    }
}
