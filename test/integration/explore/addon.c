// A native add-on for native-addons.test.ts. Each function takes a number, and finishes in the thread pool.
#include <node_api.h>
#include <stdlib.h>
#include <string.h>

typedef struct {
  const char *name;
  int number;
  napi_ref callback;
  napi_deferred deferred;
} Job;

static int total;

static void execute(napi_env env, void *data) {
  Job *job = data;
  job->number = strcmp(job->name, "accumulate") == 0 ? (total += job->number) : job->number * job->number;
}

static void complete(napi_env env, napi_status status, void *data) {
  Job *job = data;
  napi_value result, callback;
  napi_create_int32(env, job->number, &result);
  if (job->deferred) napi_resolve_deferred(env, job->deferred, result);
  else {
    napi_get_reference_value(env, job->callback, &callback);
    napi_call_function(env, callback, callback, 1, &result, NULL);
    if (strcmp(job->name, "callTwice") == 0) napi_call_function(env, callback, callback, 1, &result, NULL);
  }
}

// Calls its second argument with the result, or else returns a promise.
static napi_value start(napi_env env, napi_callback_info info) {
  size_t count = 2;
  napi_value given[2], type, promise = NULL;
  napi_async_work work;
  Job *job = calloc(1, sizeof(Job));
  napi_get_cb_info(env, info, &count, given, NULL, (void **)&job->name);
  if (napi_get_value_int32(env, given[0], &job->number) != napi_ok) {
    napi_throw_type_error(env, "NOT_A_NUMBER", "expected a number");
    return NULL;
  }
  if (count == 2) napi_create_reference(env, given[1], 1, &job->callback);
  else napi_create_promise(env, &job->deferred, &promise);
  napi_create_string_utf8(env, "addon:Job", NAPI_AUTO_LENGTH, &type);
  napi_create_async_work(env, NULL, type, execute, complete, job, &work);
  napi_queue_async_work(env, work);
  return promise;
}

static napi_value construct(napi_env env, napi_callback_info info) { return NULL; }

NAPI_MODULE_INIT() {
  napi_property_descriptor functions[] = {
      {"square", .method = start, .attributes = napi_default_jsproperty, .data = "square"},
      {"accumulate", .method = start, .data = "accumulate"},
      {"callTwice", .method = start, .data = "callTwice"},
  };
  napi_value calculator;
  napi_define_properties(env, exports, 3, functions);
  napi_define_class(env, "Calculator", NAPI_AUTO_LENGTH, construct, NULL, 1, functions, &calculator);
  napi_set_named_property(env, exports, "Calculator", calculator);
  return exports;
}
