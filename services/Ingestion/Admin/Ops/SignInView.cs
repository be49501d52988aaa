namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>The page on which operators sign in.</summary>
internal static class SignInView
{
    /// <summary>The form that asks for a key.</summary>
    public static SafeHtml Form(string? problem) =>
        SafeHtml.Format(
            $"""
            <div class="heading"><h1>Sign in</h1>
            <p class="quiet">Use an API key of this site. The first one is in the file <code>api-key</code>
            of the data folder.</p></div>
            {OpsPage.Notice(problem, bad: true)}
            <form class="panel" method="post" action="/ops/sign-in">
            <div class="line">
            <label>Key<input name="key" type="password" autocomplete="current-password" required></label>
            <button>Sign in</button>
            </div>
            </form>
            """
        );
}
