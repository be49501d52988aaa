using Broadsheet.AllInOne;
using Broadsheet.Commands;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Settings;
using Broadsheet.Rendering.Themes.Checks;

const string ServeHelp = """
    broadsheet serve [options]: runs the whole site in this process
      --urls URL      URL to listen on, by default http://localhost:8080
      --Data FOLDER   data folder, by default ./data
      --theme FOLDER  show the theme in this folder, with each saved change
      --samples       load the sample articles at the first start
      --no-samples    do not load them; without a command the site runs too, and loads them by default
      --Site:Address=URL   the public URL, if it differs from the one above
    """;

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
if (CommandHelp.PrintIfRequested(arguments, ServeHelp + "\n"))
    return 0;

var hasSamples = !arguments.Has(ServerArguments.NoSamples) && (!isServe || arguments.Has("--samples"));
return HealthProbe.RunIfRequested([.. arguments.Settings], SiteProcess.DefaultUrl)
    ?? SiteProcess.Run(arguments.Settings, hasSamples, SiteProcess.Modules);
