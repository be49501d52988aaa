using System.CommandLine;
using System.CommandLine.Completions;

namespace Broadsheet.Commands.Parsing;

/// <summary>Looks up names in the tree of commands.</summary>
internal static class CommandTree
{
    /// <summary>The command and all commands below it.</summary>
    public static IEnumerable<Command> ListCommands(this Command command) =>
        command.Subcommands.SelectMany(ListCommands).Prepend(command);

    /// <summary>The commands from the root down to this one.</summary>
    public static IEnumerable<Command> ListPath(this Command command) =>
        command.Parents.OfType<Command>().SelectMany(ListPath).Append(command);

    /// <summary>The options that a command accepts: its own and the inherited ones.</summary>
    public static IEnumerable<Option> ListOptions(this Command command) =>
        command.ListPath().SelectMany(owner => owner.Options.Where(option => option.Recursive || owner == command));

    public static Command? FindSubcommand(this Command command, string name) =>
        command.Subcommands.FirstOrDefault(subcommand => subcommand.Name == name);

    public static bool HasName(this Option option, string name) => option.Name == name || option.Aliases.Contains(name);

    public static bool IsFlag(this Option option) => option.Arity.MinimumNumberOfValues == 0;

    /// <summary>The values that an option is known to take. Empty for a flag, and for free text.</summary>
    public static List<string> ListKnownValues(this Option option) =>
        option.IsFlag() ? [] : [.. option.GetCompletions(CompletionContext.Empty).Select(item => item.Label)];

    /// <summary>All that can follow a command: subcommands, options, and options with a known value.</summary>
    public static IEnumerable<string> ListNames(this Command command) =>
        [
            .. command.Subcommands.Select(subcommand => subcommand.Name),
            .. command.ListOptions().Select(option => option.Name),
            .. command
                .ListOptions()
                .SelectMany(option => option.ListKnownValues().Select(value => $"{option.Name} {value}")),
        ];
}
