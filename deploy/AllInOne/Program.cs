using Broadsheet.AllInOne;
using Broadsheet.Hosting;
using Broadsheet.Rendering.Themes.Checks;
using Broadsheet.Tool;

const string ServeHelp = """
    broadsheet serve [options]: runs the whole site in this process
      --urls URL      URL to listen on, by default http://localhost:8080
      --Data FOLDER   data folder, by default ./data
      --theme FOLDER  show the theme in this folder, with each saved change
      --samples       load the sample articles at the first start
      --no-samples    do not load them; without a command the site runs too, and loads them by default
      --Site:Address=URL   the public URL, if it differs from the one above
    """;

var word = CommandHelp.FindUnknown(args.Where(argument => argument != "--samples"));
if (word != "serve" && ToolCommands.IsCommand(word, args))
    return await ToolCommands.RunAsync(args, ThemeChecker.Check);
if (args is ["--help" or "-h" or "-?"])
    Console.WriteLine($"Broadsheet, a news platform.\n\n{ToolCommands.GetHelp()}");
if (CommandHelp.PrintIfRequested(args, ServeHelp + "\n"))
    return 0;

var settings = args.Where(argument => argument is not ("--samples" or "--no-samples")).ToList();
if (word == "serve")
    settings.RemoveAt(settings.IndexOf(word));
if (settings is [.., "--theme"])
{
    Console.Error.WriteLine("--theme needs the theme's folder.");
    return 2;
}
settings = settings.ConvertAll(setting =>
    setting.Split('=')[0] == "--theme" ? "--Rendering:ThemeFolder" + setting["--theme".Length..] : setting
);
if (CommandHelp.RejectUnknown([.. settings], "broadsheet --help lists the commands."))
    return 2;
return HealthProbe.RunIfRequested([.. settings], SiteProcess.DefaultUrl)
    ?? SiteProcess.Run(
        settings,
        hasSamples: !args.Contains("--no-samples") && (word != "serve" || args.Contains("--samples")),
        SiteProcess.Modules
    );
