using Broadsheet.Contracts;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>Reads Ghost's YAML files, which are maps within maps.</summary>
public static class GhostYaml
{
    private const int MaxDepth = 10;

    /// <summary>Each value with the keys that lead to it, in the order of the file. Lists are left out.</summary>
    public static Result<List<(string[] Keys, string Value)>> Read(string text)
    {
        var (parser, values) = (new Parser(new StringReader(text)), new List<(string[], string)>());
        try
        {
            while (parser.MoveNext())
                if (parser.Current is DocumentStart && parser.MoveNext())
                    ReadValue([]);
        }
        // The library throws the second for some unclosed brackets.
        catch (Exception error) when (error is YamlException or InvalidOperationException)
        {
            var line = (error as YamlException)?.Start.Line ?? parser.Current?.Start.Line;
            return new Problem(
                $"Line {line} is not valid YAML. Check its indentation and its quotation marks."
            ).WithCode("badLine", ("line", line));
        }
        return values;

        void ReadValue(string[] keys)
        {
            if (parser.TryConsume<Scalar>(out var scalar))
                values.Add((keys, scalar.Value));
            else if (keys.Length < MaxDepth && parser.TryConsume<MappingStart>(out _))
                while (!parser.TryConsume<MappingEnd>(out _))
                    ReadValue([.. keys, parser.Consume<Scalar>().Value]);
            else
                parser.SkipThisAndNestedEvents();
        }
    }
}
