using System.CommandLine;
using System.CommandLine.Help;
using Broadsheet.Hosting.Settings;

namespace Broadsheet.Commands.Parsing;

/// <summary>
/// Sorts a command line into commands, options and arguments, in whatever order they come. System.CommandLine alone
/// would take an unknown option for an argument, and an argument for a further value of the option before it.
/// </summary>
internal sealed class CommandReader
{
    private const string HelpWord = "help";
    private const string EndOfOptions = "--";

    private readonly Command root;
    private readonly Queue<string> rest;
    private readonly List<GivenOption> options = [];
    private readonly List<string> arguments = [];
    private Command command;
    private bool hasHelpWord;

    private CommandReader(Command root, IEnumerable<string> words)
    {
        this.root = root;
        command = root;
        rest = new(words);
    }

    private bool AsksForHelp => hasHelpWord || options.Exists(option => option.Definition is HelpOption);

    /// <summary>Parses a command line. The result still has the errors of missing arguments and wrong values.</summary>
    /// <exception cref="CommandException">A word is unknown, or an option lacks its value.</exception>
    public static ParseResult Parse(Command root, string[] args)
    {
        var reader = new CommandReader(root, ExpandResponseFiles(root, args));
        reader.ReadWords();
        reader.ReclaimArgument();
        if (reader.FindError() is { } error)
        {
            var path = string.Join(' ', reader.command.ListPath().Select(command => command.Name));
            throw new CommandException($"{error} See {path} --help.");
        }
        return root.Parse([.. reader.Spell()], new ParserConfiguration { ResponseFileTokenReplacer = null });
    }

    // A command without options leaves every word as it is, except that it replaces @FILE by the words in the file.
    private static IEnumerable<string> ExpandResponseFiles(Command root, string[] args)
    {
        var bare = new Command(root.Name) { TreatUnmatchedTokensAsErrors = false };
        var parsed = bare.Parse(args, new ParserConfiguration { EnablePosixBundling = false });
        if (parsed.Errors is [var error, ..])
            throw new CommandException(error.Message);
        return parsed.Tokens.Select(token => token.Value);
    }

    private static bool IsOption(string word) => word is ['-', _, ..] or "/?" or "/h";

    private void ReadWords()
    {
        while (rest.TryDequeue(out var word) && word != EndOfOptions)
        {
            if (IsOption(word))
                options.Add(ReadOption(word));
            else if (word == HelpWord)
                hasHelpWord = true;
            else if (command.FindSubcommand(word) is { } subcommand)
                command = subcommand;
            else
                arguments.Add(word);
        }
        arguments.AddRange(rest);
    }

    private GivenOption ReadOption(string word)
    {
        var parts = word.Split(['=', ':'], 2);
        var name = parts[0];
        // An option may come before the command that it belongs to.
        var definition = command
            .ListCommands()
            .Concat(root.ListCommands())
            .SelectMany(CommandTree.ListOptions)
            .FirstOrDefault(option => option.HasName(name));
        var given = new GivenOption(name, definition, []);
        if (definition is null)
            return given;

        if (parts is [_, not ""])
            given.Values.Add(parts[1]);
        else if (rest.TryPeek(out var first) && IsFirstValue(definition, first))
            given.Values.Add(rest.Dequeue());
        else
            return given;
        while (rest.TryPeek(out var next) && IsFurtherValue(definition, next))
            given.Values.Add(rest.Dequeue());
        return given;
    }

    private bool IsFirstValue(Option option, string word)
    {
        if (option.IsFlag())
            return option.Arity.MaximumNumberOfValues > 0 && bool.TryParse(word, out _);
        return word != EndOfOptions
            && !OptionSpelling.LooksLikeOption(word)
            && !command.ListOptions().Any(other => other.HasName(word));
    }

    private bool IsFurtherValue(Option option, string word)
    {
        if (!option.AllowMultipleArgumentsPerToken || IsOption(word) || command.FindSubcommand(word) is not null)
            return false;
        // A section may be named so, but a scope is not.
        return word != HelpWord || option.ListKnownValues().Count == 0;
    }

    // In "keys add --scope read partner", the list has taken the argument. It gives it back if only one word can be it.
    private void ReclaimArgument()
    {
        if (arguments.Count >= command.Arguments.Sum(argument => argument.Arity.MinimumNumberOfValues))
            return;
        var spare = options
            .SelectMany(option => option.ListSpareValues().Select(word => (Option: option, Word: word)))
            .ToList();
        var foreign = spare.FindAll(candidate => candidate.Option.Definition?.ListKnownValues().Count > 0);
        var candidates = foreign.Count > 0 ? foreign : spare;
        if (candidates is not [var (owner, word)])
            return;
        owner.Values.RemoveAt(owner.Values.LastIndexOf(word));
        if (word == HelpWord)
            hasHelpWord = true;
        else
            arguments.Add(word);
    }

    private string? FindError()
    {
        if (!command.TreatUnmatchedTokensAsErrors)
            return null;
        var optionError = options.Select(FindOptionError).FirstOrDefault(error => error is not null);
        if (optionError is not null)
            return AsksForHelp ? null : optionError;
        if (arguments is [var first, ..] && command is { Arguments.Count: 0, Subcommands.Count: > 0 })
            return OptionSpelling.DescribeUnknown(first, [.. command.ListNames(), HelpWord]);

        var maxCount = command.Arguments.Sum(argument => (long)argument.Arity.MaximumNumberOfValues);
        if (arguments.Count <= maxCount || AsksForHelp)
            return null;
        // In "backup lsit FOLDER", the first word is the wrong one.
        var subcommands = command.Subcommands.Select(subcommand => subcommand.Name).ToList();
        if (OptionSpelling.FindNearest(arguments[0], subcommands) is not null)
            return OptionSpelling.DescribeUnknown(arguments[0], subcommands);
        var surplus = arguments[(int)maxCount];
        return $"Unexpected argument “{surplus}”.{OptionSpelling.Suggest(surplus, command.ListNames())}";
    }

    private string? FindOptionError(GivenOption given)
    {
        var option = command.ListOptions().FirstOrDefault(option => option.HasName(given.Name));
        if (option is null)
            return DescribeUnknownOption(given.Name);
        if (!option.IsFlag())
            return given.Values.Count == 0 ? OptionSpelling.DescribeMissingValue(given.Name) : null;
        return given.Values.TrueForAll(value => bool.TryParse(value, out _))
            ? null
            : $"{given.Name} takes no value other than true or false.";
    }

    private string DescribeUnknownOption(string name)
    {
        var error = OptionSpelling.DescribeUnknown(name, command.ListNames());
        var mayBeArgument = command.Arguments.Count > 0 && !name.StartsWith("--", StringComparison.Ordinal);
        return mayBeArgument ? $"{error} Put -- before an argument that begins with a dash." : error;
    }

    private IEnumerable<string> Spell()
    {
        var path = command.ListPath().Skip(1).Select(step => step.Name);
        if (AsksForHelp)
            return [.. path, "--help"];
        if (!command.TreatUnmatchedTokensAsErrors)
            return path;
        var words = path.Concat(options.SelectMany(option => option.Spell()));
        return arguments.Count == 0 ? words : [.. words, EndOfOptions, .. arguments];
    }
}
