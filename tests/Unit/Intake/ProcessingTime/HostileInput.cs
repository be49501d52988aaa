using System.Globalization;
using System.Text;

namespace Broadsheet.Tests.Unit.Intake.ProcessingTime;

/// <summary>A hostile document of any length: a beginning, a repeated part and an end.</summary>
/// <param name="EntryPoint">The way by which it comes in.</param>
/// <param name="Name">Its name in a list of failures.</param>
/// <param name="Start">Its beginning.</param>
/// <param name="Part">The part that is repeated; <c>#</c> stands for the number of the repetition.</param>
/// <param name="End">Its end.</param>
internal sealed record HostileInput(EntryPoint EntryPoint, string Name, string Start, string Part, string End)
{
    // Shorter times are noise from garbage collections and the compiler.
    private const double NoiseMilliseconds = 60;

    /// <summary>Size limit, if it is lower than that of the entry point.</summary>
    public int MaxBytes { get; init; } = EntryPoint.MaxBytes;

    /// <summary>The size of the largest document that is read, in bytes.</summary>
    public int Limit => Math.Min(MaxBytes, EntryPoint.MaxBytes);

    /// <summary>The power by which time grows, from the times of one length and of eight times that length.</summary>
    public static double GetExponent(TimeSpan shorter, TimeSpan longer) =>
        Math.Log(
            Math.Max(longer.TotalMilliseconds, NoiseMilliseconds)
                / Math.Max(shorter.TotalMilliseconds, NoiseMilliseconds),
            8
        );

    /// <summary>The size in bytes with the repetitions of the largest document divided by this number.</summary>
    public int GetLength(int divisor)
    {
        // A long beginning must not take the place of the repetitions, whose growth is what is measured.
        var frame = Encoding.UTF8.GetByteCount(Start) + Encoding.UTF8.GetByteCount(End);
        return frame + (Limit - frame) / divisor;
    }

    /// <summary>The processor time that the product takes for a document of this length.</summary>
    public TimeSpan Measure(int length)
    {
        var content = ToBytes(length);
        return ThreadTime.Measure(() => EntryPoint.Process(content));
    }

    public override string ToString() => $"{EntryPoint.Name}: {Name}";

    /// <summary>The document in UTF-8, of at most <paramref name="length"/> bytes.</summary>
    public byte[] ToBytes(int length)
    {
        var room = length - Encoding.UTF8.GetByteCount(Start) - Encoding.UTF8.GetByteCount(End);
        var text = new StringBuilder(Start, length + 100);
        var size = Encoding.UTF8.GetByteCount(Part);
        for (var (number, left) = (0, room); left >= size + 8; number++)
        {
            var part = Part.Contains('#')
                ? Part.Replace("#", number.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal)
                : Part;
            text.Append(part);
            left -= Part.Contains('#') ? Encoding.UTF8.GetByteCount(part) : size;
        }
        return Encoding.UTF8.GetBytes(text.Append(End).ToString());
    }
}
