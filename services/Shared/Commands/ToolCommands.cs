using System.CommandLine;
using System.CommandLine.Help;
using Broadsheet.Commands.Backup;
using Broadsheet.Commands.Diagnosis;
using Broadsheet.Commands.Parsing;
using Broadsheet.Themes;

namespace Broadsheet.Commands;

/// <summary>The commands of <c>broadsheet</c>. The programs that accept articles also offer its import.</summary>
public static class ToolCommands
{
    /// <summary>The command that runs the site.</summary>
    public const string Serve = "serve";

    /// <summary>The help of <see cref="Serve"/>, whose options the server reads itself.</summary>
    public const string ServeHelp = """
        broadsheet serve [options]: runs the whole site in this process
          --urls URL      URL to listen on, by default http://localhost:8080
          --Data FOLDER   data folder, by default ./data
          --theme FOLDER  show the theme in this folder, with each saved change
          --samples       load the sample articles at the first start
          --no-samples    do not load them; without a command the site runs too, and loads them by default
          --Site:Address=URL   the public URL, if it differs from the one above
        """;

    /// <summary>The names of the commands, with <c>serve</c>.</summary>
    public static IReadOnlyList<string> ListNames() => [.. CreateRoot().Subcommands.Select(command => command.Name)];

    /// <summary>The first word that names a command, or null. Values of the command's options may precede it.</summary>
    public static string? FindName(IReadOnlyList<string> words) =>
        words.FirstOrDefault(word => ListNames().Contains(word));

    /// <summary>Runs the command that the arguments name, and returns its exit code.</summary>
    public static Task<int> RunAsync(string[] args, Func<ThemePackage, ThemeReport>? checkTheme = null) =>
        RunAsync(CreateRoot(checkTheme), args, new InvocationConfiguration());

    internal static async Task<int> RunAsync(Command root, string[] args, InvocationConfiguration console)
    {
        ParseResult parsed;
        try
        {
            parsed = CommandReader.Parse(root, args);
        }
        catch (CommandException exception)
        {
            await console.Error.WriteLineAsync(exception.Message);
            return 2;
        }
        // The help of "backup list" would also show the argument of "backup".
        foreach (
            var argument in parsed
                .CommandResult.Command.Parents.OfType<Command>()
                .SelectMany(parent => parent.Arguments)
        )
            argument.Hidden = true;
        var exitCode = await parsed.InvokeAsync(console);
        return parsed.Errors.Count > 0 ? 2 : exitCode;
    }

    /// <summary>Whether arguments are meant for a command, and not for the server.</summary>
    /// <param name="words">The arguments that are neither options nor settings.</param>
    /// <param name="args">All arguments.</param>
    public static bool IsCommand(IReadOnlyList<string> words, string[] args)
    {
        if (FindName(words) is { } name)
            return name != Serve;
        return args.Any(argument => argument.Split('=')[0] is "--to" or "--key" or "--json");
    }

    /// <summary>The list of commands and their common options.</summary>
    public static string GetHelp()
    {
        using var text = new StringWriter();
        CreateRoot().Parse("--help").Invoke(new InvocationConfiguration { Output = text });
        return text.ToString().TrimEnd() + Environment.NewLine;
    }

    internal static Command CreateRoot(Func<ThemePackage, ThemeReport>? checkTheme = null)
    {
        // The program broadsheet runs it before it gets here.
        var serve = new Command(Serve, "Run the site; see broadsheet serve --help")
        {
            TreatUnmatchedTokensAsErrors = false,
        };
        serve.SetAction(_ =>
        {
            Console.Error.WriteLine("This program has only the commands for a running site. Use: broadsheet serve");
            return 2;
        });
        return new Command("broadsheet", "Runs a Broadsheet site, and manages a site that is running.")
        {
            serve,
            StatusCommand.Create(),
            DoctorCommand.Create(),
            FailedCommand.Create(),
            BackupCommand.Create(),
            RestoreCommand.Create(),
            AddressCommand.Create(),
            ImportCommand.Create(),
            ExportCommand.Create(),
            RebuildCommand.Create(),
            MediaCommand.Create(),
            EraseCommand.Create(),
            SamplesCommand.Create(),
            ThemeCommand.Create(checkTheme),
            LanguageCommand.Create(),
            KeysCommand.Create(),
            PeopleCommand.Create(),
            ConfigCommand.Create(),
            new HelpOption(),
            new VersionOption(),
            GlobalOptions.Address,
            GlobalOptions.Key,
            GlobalOptions.Data,
            GlobalOptions.Json,
        };
    }
}
