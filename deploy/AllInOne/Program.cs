using Broadsheet.AllInOne;
using Broadsheet.Commands;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Settings;
using Broadsheet.Rendering.Themes.Checks;

CheckoutWriter.Install(args);
var arguments = ServerArguments.Read(
    args,
    flags: ["--samples"],
    aliases: new Dictionary<string, string> { ["--theme"] = "Rendering:ThemeFolder" }
);
if (ToolCommands.IsCommand(arguments.Words, args))
    return await ToolCommands.RunAsync(args, ThemeChecker.Check);

var isServe = arguments.Words is [ToolCommands.Serve, ..];
if (arguments.FindError(ToolCommands.ListNames()) is { } error)
    return CommandHelp.Reject($"{error} See broadsheet --help.");
if (arguments.Words is [_, var surplus, ..])
    return CommandHelp.Reject($"Unexpected argument “{surplus.Split('=')[0]}”. See broadsheet serve --help.");
if (arguments.AsksForHelp && !isServe)
    Console.WriteLine($"Broadsheet, a news platform.\n\n{ToolCommands.GetHelp()}");
if (CommandHelp.PrintIfRequested(arguments, ToolCommands.ServeHelp + "\n"))
    return 0;

var hasSamples = !arguments.Has(ServerArguments.NoSamples) && (!isServe || arguments.Has("--samples"));
return HealthProbe.RunIfRequested([.. arguments.Settings], SiteProcess.DefaultUrl)
    ?? SiteProcess.Run(arguments.Settings, hasSamples, SiteProcess.Modules);
