using System.Globalization;
using Broadsheet.Bench.Growth;

var isMongo = args is [_, var place, ..] && place.StartsWith("mongodb://", StringComparison.Ordinal);
switch (args)
{
    case ["seed", var store, var text] when int.TryParse(text, CultureInfo.InvariantCulture, out var days) && days > 0:
        if (isMongo)
            await MongoSeeder.SeedAsync(store, days);
        else
            SqliteSeeder.Seed(store, days);
        return 0;
    case ["copy-comments", var store, var text] when int.TryParse(text, CultureInfo.InvariantCulture, out var times):
        await CommentCopier.CopyAsync(store, isMongo, times);
        return 0;
    case ["expire-receipts", var store]:
        Console.WriteLine((await StoreJobs.ExpireReceiptsAsync(store, isMongo)).ToString(CultureInfo.InvariantCulture));
        return 0;
    case ["cancel-rebuild", var store]:
        await StoreJobs.CancelRebuildAsync(store, isMongo);
        return 0;
    case ["count-operations", var store] when isMongo:
        Console.WriteLine(await StoreJobs.CountOperationsAsync(store));
        return 0;
    default:
        Console.WriteLine(
            """
            Changes a site's databases for tests/bench/run growth. STORE is a data folder or a MongoDB URL.

              seed STORE DAYS          copies all articles of a stopped site to earlier days, until it has DAYS days
              copy-comments STORE N    copies the marked comments of a stopped site, until it has them N times
              expire-receipts STORE    runs two steps of the receipts' clean-up; prints the second's CPU time in ms
              cancel-rebuild STORE     makes a stopped site forget its unfinished rebuild of the pages
              count-operations URL     prints the number of operations that a MongoDB server has had
            """
        );
        return args is ["-h" or "--help"] ? 0 : 2;
}
