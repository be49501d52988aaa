using System.CommandLine;
using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet people</c>: lists the people of the newsroom and prints one-time links.</summary>
internal static class PeopleCommand
{
    public static Command Create()
    {
        var email = new Argument<string>("EMAIL") { Description = "The person's e-mail address" };
        var role = new Option<string>("--role")
        {
            Description = "writer, editor or administrator",
            DefaultValueFactory = _ => "writer",
        };
        var sections = new Option<string[]>("--section")
        {
            Description = "Limit the person to a section and its subsections, like news/local; by default all",
            Arity = ArgumentArity.OneOrMore,
            AllowMultipleArgumentsPerToken = true,
        };
        return new Command("people", "List and invite the people of the newsroom, and recover their accounts")
        {
            new Command("list", "List people and open invitations").WithAction(ListAsync),
            new Command("first-link", "Print the link that creates the first administrator").PrintingLink(
                "first-link",
                _ => new { }
            ),
            new Command("invite", "Print a link with which somebody creates an account")
            {
                email,
                role,
                sections,
            }.PrintingLink("invitations", parsed => new
            {
                email = parsed.GetValue(email),
                role = parsed.GetValue(role),
                sections = parsed.GetResult(sections) is null ? null : parsed.GetValue(sections),
            }),
            new Command("recover", "Print a link with which somebody who is locked out sets a new password")
            {
                email,
            }.PrintingLink("recovery-link", parsed => new { email = parsed.GetValue(email) }),
        };
    }

    private static Command PrintingLink(this Command command, string path, Func<ParseResult, object> createBody) =>
        command.WithAction(
            async (site, parsed, cancellation) =>
            {
                using var body = JsonContent.Create(createBody(parsed));
                var link = await site.PostAsync("/api/people/" + path, body, cancellation);
                if (parsed.GetValue(GlobalOptions.Json))
                    Output.WriteJson(link);
                else
                    Console.WriteLine(link["url"]);
                return 0;
            }
        );

    private static async Task<int> ListAsync(SiteClient site, ParseResult parsed, CancellationToken cancellation)
    {
        var list = await site.GetAsync("/api/people", cancellation);
        if (parsed.GetValue(GlobalOptions.Json))
            Output.WriteJson(list);
        else
            foreach (var person in list["people"]!.AsArray().Concat(list["invitations"]!.AsArray()))
                Console.WriteLine(
                    $"{person!["email"], -36} {person["name"] ?? "(invited)", -28} {person["role"]}"
                        + (person["sections"] is JsonArray sections ? $" in {string.Join(", ", sections)}" : "")
                        + ((bool?)person["disabled"] is true ? ", disabled" : "")
                );
        return 0;
    }
}
