using System.Text;

namespace Broadsheet.Tests.EndToEnd.Hosted;

/// <summary>Gives each program that runs inside the test process a console of its own.</summary>
internal sealed class ConsoleRouter(TextWriter console) : TextWriter
{
    private static readonly AsyncLocal<TextWriter?> Target = new();

    static ConsoleRouter()
    {
        Console.SetOut(new ConsoleRouter(Console.Out));
        Console.SetError(new ConsoleRouter(Console.Error));
    }

    public override Encoding Encoding => Encoding.UTF8;

    private TextWriter Current => Target.Value ?? console;

    /// <summary>Sends the output of the calling code, and of all that it starts, to <paramref name="writer"/>.</summary>
    public static void RouteTo(TextWriter writer) => Target.Value = Synchronized(writer);

    public override void Write(char value) => Current.Write(value);

    public override void Write(char[] buffer, int index, int count) => Current.Write(buffer, index, count);

    public override void Write(string? value) => Current.Write(value);

    public override void Flush() => Current.Flush();
}
