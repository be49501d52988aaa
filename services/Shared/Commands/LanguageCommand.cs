using System.CommandLine;
using Broadsheet.Contracts;
using Broadsheet.Localization;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet language</c>: writes and checks a translation of the interface.</summary>
internal static class LanguageCommand
{
    public static Command Create() =>
        new("language", "Translate the site and the newsroom") { CreateNew(), CreateCheck() };

    private static Argument<string> CreateTag() =>
        new("LANGUAGE") { Description = "A BCP 47 tag, such as cy or pt-BR" };

    private static Command CreateNew()
    {
        var tag = CreateTag();
        var file = new Argument<string>("FILE") { Description = "A new file, such as cy.json" };
        return new Command("new", "Write a file to translate") { tag, file }.WithLocalAction(parsed =>
        {
            var language = Require(LanguagePack.ParseLanguage(parsed.GetRequiredValue(tag)));
            var path = parsed.GetRequiredValue(file);
            if (path == "" || Path.Exists(path))
                throw new CommandException($"“{path}” is not a new file. Name another.");
            File.WriteAllBytes(path, LanguageFile.Write(TextLibrary.BuiltIn, language));
            if (parsed.GetValue(GlobalOptions.Json))
                Output.WriteAsJson(new { files = new[] { path } });
            else
                Console.WriteLine($"Wrote {path}. Translate it, then upload it under Settings, Translation files.");
            return 0;
        });
    }

    private static Command CreateCheck()
    {
        var tag = CreateTag();
        var file = new Argument<string?>("FILE")
        {
            Description = "The translation. Leave it out to check the built-in texts",
            Arity = ArgumentArity.ZeroOrOne,
        };
        return new Command("check", "List the missing texts and the wrong placeholders of a translation")
        {
            tag,
            file,
        }.WithLocalAction(parsed =>
        {
            var language = Require(LanguagePack.ParseLanguage(parsed.GetRequiredValue(tag)));
            var pack = parsed.GetValue(file) is { Length: > 0 } path
                ? Require(LanguageFile.Read(File.ReadAllBytes(path)))
                : new([]);
            var report = new LanguageCheck(language, pack).Report;
            if (parsed.GetValue(GlobalOptions.Json))
                Output.WriteAsJson(report);
            else
                Print(report);
            return report.Errors.Count == 0 ? 0 : 1;
        });
    }

    private static void Print(LanguageReport report)
    {
        Print("missing", report.Missing);
        Print("unknown", report.Unknown);
        Print("error", report.Errors);
        Console.WriteLine(
            $"{Output.Count(report.Texts, "new text")}, {report.Missing.Count} missing, "
                + $"{report.Unknown.Count} unknown, {Output.Count(report.Errors.Count, "error")}."
        );
    }

    private static void Print(string kind, IEnumerable<string> lines)
    {
        foreach (var line in lines)
            Console.WriteLine($"{kind}: {line}");
    }

    private static T Require<T>(Result<T> result)
        where T : class => result.Value ?? throw new CommandException(result.Problem!.Detail);
}
