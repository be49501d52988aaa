using System.CommandLine;

namespace Broadsheet.Commands.Parsing;

/// <summary>One occurrence of an option on the command line.</summary>
/// <param name="Name">The name as it was typed.</param>
/// <param name="Definition">An option of that name, perhaps of another command. Null if no command has one.</param>
/// <param name="Values">The words that belong to it.</param>
internal sealed record GivenOption(string Name, Option? Definition, List<string> Values)
{
    /// <summary>The words after the first value that may be the command's argument instead.</summary>
    public IEnumerable<string> ListSpareValues()
    {
        var known = Definition?.ListKnownValues() ?? [];
        var further = Values.Skip(1);
        return known.Count > 0 ? further.Except(known, StringComparer.OrdinalIgnoreCase) : further.TakeLast(1);
    }

    /// <summary>The option in a spelling that takes no other word for its value.</summary>
    public IEnumerable<string> Spell()
    {
        if (Values.Count == 0)
            yield return Name;
        foreach (var value in Values)
        {
            // The parser would read the next word after "--name=".
            if (value == "")
                yield return Name;
            yield return value == "" ? value : $"{Name}={value}";
        }
    }
}
