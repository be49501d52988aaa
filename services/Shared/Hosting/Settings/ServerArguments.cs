namespace Broadsheet.Hosting.Settings;

/// <summary>
/// The command line of a server, sorted into settings, flags and words. .NET alone would skip a word, take any option
/// for a setting, and start the server.
/// </summary>
public sealed class ServerArguments
{
    /// <summary>Every server accepts this flag, so that one command line can start any of them.</summary>
    public const string NoSamples = "--no-samples";

    private const string Health = "--health";
    private const string Version = "--version";
    private const string HostPrefix = "ASPNETCORE_";
    private static readonly string[] HelpFlags = ["--help", "-h", "-?"];

    private readonly List<string> settings = [];
    private readonly List<string> words = [];
    private readonly HashSet<string> givenFlags = [];
    private readonly string[] flags;
    private readonly IReadOnlyDictionary<string, string> aliases;
    private string? wrongOption;
    private bool lacksValue;

    private ServerArguments(IEnumerable<string> ownFlags, IReadOnlyDictionary<string, string> aliases)
    {
        flags = [.. ownFlags, NoSamples, Version, .. HelpFlags];
        this.aliases = aliases;
    }

    /// <summary>The settings as <c>--Name=value</c>, and <c>--health</c> as it was given.</summary>
    public IReadOnlyList<string> Settings => settings;

    /// <summary>The commands and their arguments, without <c>help</c>.</summary>
    public IReadOnlyList<string> Words => words;

    public bool AsksForHelp => givenFlags.Overlaps(HelpFlags);

    public bool AsksForVersion => Has(Version);

    private IEnumerable<string> OptionNames =>
        [.. flags, Health, .. aliases.Keys, .. TopLevelSettings.All.Select(name => "--" + name)];

    /// <summary>Reads .NET's spellings: Name=value, --Name=value, /Name=value, --Name value and /Name value.</summary>
    /// <param name="args">Arguments of the program.</param>
    /// <param name="flags">The program's own options that take no value.</param>
    /// <param name="aliases">Its own options that stand for a setting, each with the name of that setting.</param>
    public static ServerArguments Read(
        IEnumerable<string> args,
        IEnumerable<string>? flags = null,
        IReadOnlyDictionary<string, string>? aliases = null
    )
    {
        var arguments = new ServerArguments(flags ?? [], aliases ?? new Dictionary<string, string>());
        var rest = new Queue<string>(args);
        var isAfterDashes = false;
        while (rest.TryDequeue(out var argument))
        {
            if (argument == "" || arguments.TryReadFlag(argument) || arguments.TryReadSetting(argument, rest))
                continue;
            if (argument == "--")
                isAfterDashes = true;
            else if (isAfterDashes)
                arguments.words.Add(argument);
            else if (argument == "help")
                arguments.givenFlags.Add(HelpFlags[0]);
            else if (argument.StartsWith('-'))
                arguments.wrongOption ??= argument;
            else
                arguments.words.Add(argument);
        }
        return arguments;
    }

    public bool Has(string flag) => givenFlags.Contains(flag);

    /// <summary>Says that a word is no known command, and suggests the nearest one.</summary>
    public static string DescribeUnknownCommand(string word, IEnumerable<string> commands) =>
        OptionSpelling.DescribeUnknown(word, commands);

    /// <summary>
    /// Says what is wrong with the arguments; null if nothing is. A request for help excuses a wrong option.
    /// </summary>
    /// <param name="commands">The commands of the program, each of which checks the words after it.</param>
    public string? FindError(IEnumerable<string> commands)
    {
        if (wrongOption is not null && (AsksForHelp || AsksForVersion))
            return null;
        if (wrongOption is not null)
            return lacksValue
                ? OptionSpelling.DescribeMissingValue(wrongOption)
                : DescribeUnknown(wrongOption, commands);
        if (words is [var first, ..] && !commands.Contains(first))
            return DescribeUnknown(first, commands);
        return null;
    }

    private bool TryReadFlag(string argument)
    {
        if (argument.Split('=')[0] == Health)
            settings.Add(argument);
        else if (flags.Contains(argument))
            givenFlags.Add(argument);
        else
            return false;
        return true;
    }

    private bool TryReadSetting(string argument, Queue<string> rest)
    {
        var parts = argument.Split('=', 2);
        var option = parts[0];
        var name = option switch
        {
            _ when aliases.TryGetValue(option, out var setting) => setting,
            ['-', '-', ..] => option[2..],
            ['/', ..] => option[1..],
            not ['-', ..] when parts.Length == 2 => option,
            _ => "",
        };
        if (!name.Contains(':', StringComparison.Ordinal) && !TopLevelSettings.Contains(name))
            return false;

        var value = parts.Length == 2 ? parts[1] : ReadValue(rest);
        if (value is not null)
            settings.Add($"--{name}={value}");
        else if (wrongOption is null)
        {
            wrongOption = option;
            lacksValue = true;
        }
        return true;
    }

    private string? ReadValue(Queue<string> rest)
    {
        while (rest.Count > 0 && TryReadFlag(rest.Peek()))
            rest.Dequeue();
        if (rest.Count == 0 || OptionSpelling.LooksLikeOption(rest.Peek()))
            return null;
        return rest.Dequeue();
    }

    private string DescribeUnknown(string argument, IEnumerable<string> commands)
    {
        var option = argument.Split('=')[0];
        if (flags.Contains(option))
            return $"{option} takes no value.";

        // Only the environment has this prefix, and two underscores for a colon.
        var name = option.TrimStart('-', '/');
        var translated = name.Replace("__", ":", StringComparison.Ordinal)
            .Replace(HostPrefix, "", StringComparison.OrdinalIgnoreCase);
        if (translated != name)
            return $"“{name}” is the name of an environment variable. On the command line, write --{translated}=VALUE.";
        return OptionSpelling.DescribeUnknown(argument, [.. commands, "help", .. OptionNames]);
    }
}
