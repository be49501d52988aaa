using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>An entry of <c>writes.txt</c>: a line, and the indented lines below it.</summary>
/// <param name="Head">The first line.</param>
/// <param name="Lines">The others.</param>
internal sealed record WriteScript(string Head, List<string> Lines)
{
    public static IReadOnlyList<WriteScript> All { get; } = [.. Read().SelectMany(Expand)];

    /// <summary>The entries that are requests.</summary>
    public static IEnumerable<WriteScript> Writes => All.Where(script => char.IsUpper(script.Head[0]));

    public bool HasEffects => List("has").Concat(List("once")).Concat(List("lacks")).Any();

    /// <summary>The rest of each line that begins with a keyword.</summary>
    public IEnumerable<string> List(string keyword) =>
        Lines
            .Where(line => line.StartsWith(keyword + " ", StringComparison.Ordinal))
            .Select(line => line[(keyword.Length + 1)..]);

    private static List<WriteScript> Read()
    {
        var path = Path.Combine(TestEnvironment.Root, "tests/EndToEnd/Outages/writes.txt");
        var scripts = new List<WriteScript>();
        foreach (var line in File.ReadAllText(path).Replace("\\\n    ", "").Split('\n'))
        {
            if (line.TrimStart() is "" or ['#', ..])
                continue;
            if (line[0] == ' ')
                scripts[^1].Lines.Add(line.Trim());
            else
                scripts.Add(new(line, []));
        }
        return scripts;
    }

    private static IEnumerable<WriteScript> Expand(WriteScript script) =>
        script.List("each").SingleOrDefault() is { } values
            ? values
                .Split(' ')
                .Select(value => new WriteScript(
                    script.Head.Replace("$", value),
                    script.Lines.ConvertAll(line => line.Replace("$", value))
                ))
            : [script];
}
