using System.Globalization;
using Broadsheet.Ingestion.Access;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>The operators' page about API keys, as a pure function of its data.</summary>
internal static class KeysView
{
    /// <summary>All keys, and a form to create one. A new key is shown only this once.</summary>
    public static SafeHtml List(
        IReadOnlyList<KeyReport> keys,
        NewKey? added,
        string formToken,
        string? notice,
        string? problem,
        IFormCollection entered
    ) =>
        SafeHtml.Format(
            $"""
            <div class="heading"><h1>Keys</h1>
            <p class="quiet">A key gives access to the API. Only its hash is stored.</p></div>
            {OpsPage.Notice(problem, bad: true)}{OpsPage.Notice(notice)}
            {SafeHtml.If(added is not null, () => New(added!.Key))}
            <form class="panel" method="post" action="/ops/keys/add">
            {OpsPage.FormTokenField(formToken)}
            <h2>Create a key</h2>
            <label>Name: who or what uses the key<input name="label" maxlength="100" autocomplete="off"
            value="{entered["label"].ToString()}"></label>
            <fieldset class="fields"><legend>Scopes: choose at least one</legend>
            {KeyScope.All.Select(scope => Scope(scope, entered["scope"].Contains(scope)))}
            </fieldset>
            <label>Limit to sections
            <span class="quiet">One per line, like News / Local. Subsections are included. Leave empty for all.</span>
            <textarea name="sections" rows="2">{entered["sections"].ToString()}</textarea></label>
            {SourcePolicyFields.Render(entered["policy"], entered["profile"])}
            <div class="actions"><button>Create a key</button></div>
            </form>
            <section aria-label="All keys"><ul class="sources keys">{keys.Select(key =>
                Row(key, formToken)
            )}</ul></section>
            """
        );

    private static SafeHtml Scope(string scope, bool isChecked) =>
        SafeHtml.Format(
            $"""
            <label class="check"><input type="checkbox" name="scope" value="{scope}" {(isChecked ? "checked" : "")}>
            <span>{scope}<br><span class="quiet">{DescribeScope(scope)}</span></span></label>
            """
        );

    private static string DescribeScope(string scope) =>
        scope switch
        {
            KeyScope.Read => "Read articles and their history, embargoed ones too",
            KeyScope.Write => "Publish, change, schedule and unpublish articles",
            KeyScope.Kill => "Kill articles and pictures, revive articles",
            _ => "Manage the whole site and its keys, open these pages",
        };

    private static SafeHtml New(string key) =>
        SafeHtml.Format(
            $"""
            <section class="panel" role="status"><h2>The new key</h2>
            <p><code>{key}</code></p>
            <p class="quiet">Copy it now. It is never shown again.</p></section>
            """
        );

    private static SafeHtml Row(KeyReport key, string formToken) =>
        SafeHtml.Format(
            $"""
            <li><h2>{key.Label ?? "Key without a name"}</h2>
            <p class="quiet">{Facts(key)}</p>
            <p class="quiet">{SourcePolicyFields.Describe(key.Policy, key.Profile)}</p>
            {SafeHtml.If(key.MadeAt is not null, () => Removal(key.Id, formToken))}
            </li>
            """
        );

    private static SafeHtml Removal(string id, string formToken) =>
        SafeHtml.Format(
            $"""
            <details><summary>Remove …</summary>
            <p class="quiet">Programs that use this key lose access. Everybody who signed in with it is signed out.</p>
            <form method="post" action="/ops/keys/{id}/remove">{OpsPage.FormTokenField(formToken)}
            <button>Remove this key</button></form>
            </details>
            """
        );

    private static string Facts(KeyReport key)
    {
        if (key.MadeAt is not { } createdAt)
            return "To replace this key, change the setting Ingestion:ApiKey and restart.";
        var hint = key.Hint is null ? "" : $"Begins with {key.Hint} · ";
        var use = key.LastUsed is { } lastUsed ? $"last used {Day(lastUsed)}" : "never used";
        var sections = string.Join(", ", key.Sections ?? ["all sections"]);
        return $"{hint}created {Day(createdAt)} · {use} · {string.Join(", ", key.Scopes)} in {sections} · {key.Id}";
    }

    private static string Day(DateTimeOffset time) =>
        time.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
