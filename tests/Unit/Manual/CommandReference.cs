using System.CommandLine;
using System.CommandLine.Completions;
using Broadsheet.Commands;
using Broadsheet.Commands.Parsing;
using Broadsheet.Hosting;

namespace Broadsheet.Tests.Unit.Manual;

/// <summary>Writes the manual's list of commands from their definitions, which also make their <c>--help</c>.</summary>
internal static class CommandReference
{
    public static string CreatePage()
    {
        var root = ToolCommands.CreateRoot();
        var page = new PageBuilder("Commands", "the commands' definitions");
        page.Add(
            """
            This page lists every command of `broadsheet`. [The command line](../deployment/command-line.md) explains how a
            command finds your site, and what its exit code means. All commands but `serve` take these options:
            """
        );
        AddParameters(page, root);
        foreach (var command in root.ListCommands().Skip(1).Where(command => !command.Hidden))
        {
            var path = command.ListPath().Select(one => one.Name).ToList();
            page.Add($"{new string('#', path.Count)} {string.Join(' ', path)}");
            if (command.Name == ToolCommands.Serve)
                page.Add($"```text\n{ToolCommands.ServeHelp}\n{CommandHelp.CommonHelp}```");
            else
                AddCommand(page, command, path);
        }
        return page.ToString();
    }

    private static void AddCommand(PageBuilder page, Command command, List<string> path)
    {
        page.Add(command.Description + ".");
        // Without an action, it only groups the commands below it.
        if (command.Action is not null)
            page.Add($"```text\n{string.Join(' ', path.Concat(command.Arguments.Select(WriteUsage)))}\n```");
        AddParameters(page, command);
    }

    private static void AddParameters(PageBuilder page, Command command)
    {
        var arguments = command.Arguments.Select(argument => new[] { $"`{argument.Name}`", Describe(argument) });
        var options = command.Options.Where(option => !option.Hidden).Select(Describe);
        page.AddTable(["Argument or option", "Meaning"], arguments.Concat(options));
    }

    private static string WriteUsage(Argument argument)
    {
        var name = argument.Arity.MaximumNumberOfValues > 1 ? argument.Name + "…" : argument.Name;
        return argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name;
    }

    private static string Describe(Argument argument) =>
        argument.Description
        + DescribeValues(argument.GetCompletions(CompletionContext.Empty).Select(item => item.Label).ToList());

    private static string[] Describe(Option option)
    {
        var value = option.IsFlag() ? "" : " " + (option.HelpName ?? option.Name.TrimStart('-').ToUpperInvariant());
        var meaning = option.Description + DescribeValues(option.ListKnownValues());
        if (option.Required)
            meaning += ". Required";
        if (!option.IsFlag() && option.HasDefaultValue)
            meaning += $". Default: `{option.GetDefaultValue()}`";
        return [$"`{option.Name}{value}`", meaning];
    }

    private static string DescribeValues(List<string> values) =>
        values is [] ? "" : $". Values: `{string.Join("`, `", values)}`";
}
